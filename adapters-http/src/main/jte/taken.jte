@import dev.bookpost.http.studio.pages.booking.ChoicePages.Choice
@param Choice choice
!{var page = choice.moving() == null ? choice.form().page() : choice.moving().page();}
!{var resource = choice.resource();}
!{var others = choice.alternatives();}
!{var times = page.times(resource.rules().zone());}
!{var title = choice.form().refusal().isSlotFull() ? page.text("taken", times.clock(choice.wish().slot().start())) : choice.form().problem();}
@template.layout(page = page, title = title, content = @`
  <div class="stack loose">
    <div class="stack" role="alert"><h1>${title}</h1><p>${page.text(choice.moving() != null ? "taken.move" : "taken.text")}</p></div>
    <form class="pair" method="post">
      <div class="stack">
        @if(choice.moving() != null)@template.moveterms(moving = choice.moving(), late = choice.isLateMove())@endif
        @if(!others.isEmpty())
          <h2>${page.text("taken.instead")}</h2>
          <input type="hidden" name="minutes" value="${resource.rules().minutesOf(others.getFirst())}">
          <div class="stack picks">
            @for(var slot : others)
              !{var home = page.atHome(times, slot.start());}
              <button class="slot" name="start" value="${slot.start().toString()}"><span>${times.near(slot.start(), page.now())}</span>@if(home.isPresent())<small>${page.text("elsewhere.short", home.get().place(), home.get().clock(slot.start()))}</small>@endif</button>
            @endfor
          </div>
        @endif
        @if(choice.offersWaitlist())
          <p><button name="waitlist" value="1" formaction="?start=${choice.wish().slot().start().toString()}&minutes=${choice.wish().slot().length().toMinutes()}">${page.text("waitlist.join")}</button></p>
          <p class="soft small">${page.text("waitlist.text")}</p>
        @endif
        <p><a href="${page.base()}/resources/${resource.id().toString()}?day=${choice.wish().slot().start().atZone(times.zone()).toLocalDate().toString()}${choice.moving() != null ? "&move=" + choice.moving().booking().id() : ""}">${page.text("taken.week")}</a></p>
      </div>
      <div class="stack loose">
        @template.chosen(page = page, resource = resource, slot = choice.wish().slot(), gone = true)
        @if(choice.moving() == null)
          <input type="hidden" name="key" value="${choice.form().key()}">
          @template.member(page = page)
          @template.note(form = choice.form())
        @endif
      </div>
    </form>
  </div>
`)
