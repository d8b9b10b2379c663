@import dev.bookpost.http.studio.pages.desk.ClassList
@import gg.jte.Content
@param ClassList group
!{var form = group.form();}
!{var page = form.page();}
!{var desk = group.desk();}
!{var withoutPass = desk.withoutPass();}
!{var asking = withoutPass.isPresent() || form.fault("again") != null;}
!{Content lesson = @`
  <input type="hidden" name="action" value="add">
  <input type="hidden" name="key" value="${form.key()}">
  <input type="hidden" name="start" value="${group.startValue()}">
  <input type="hidden" name="minutes" value="${group.span().length().toMinutes()}">
  <input type="hidden" name="confirm" value="1">
  @if(group.seating().isFull() && !group.isOver())<input type="hidden" name="waitlist" value="1">@endif
`;}
!{Content choice = @`
  ${lesson}
  <input type="hidden" name="who" value="${form.typed("who")}">
  @if(form.has("weekly"))<input type="hidden" name="weekly" value="1">@endif
`;}
<section class="stack">
  @if(asking)
    <form method="post" action="${group.link()}">
      ${choice}
      @for(var name : java.util.List.of("member", "walkIn", "name", "email", "phone", "again", "singleVisit"))
        @if(form.has(name))<input type="hidden" name="${name}" value="${form.typed(name)}">@endif
      @endfor
      @if(withoutPass.isPresent())
        @template.nopass(form = form, member = withoutPass.get())
      @else
        @template.again(form = form)
      @endif
    </form>
  @endif
  <form class="add" method="post" action="${group.link()}">
    ${lesson}
    <div class="field">
      <label for="who">${page.text("group.who")}</label>
      <input id="who" name="who" type="search" value="${asking ? "" : form.typed("who")}" maxlength="254" autocomplete="off"
          hx-get="${group.link()}" hx-trigger="input changed delay:250ms" hx-sync="this:replace" hx-select="#matches > *"
          hx-target="#matches" aria-invalid="${form.fault("who") == null ? null : "true"}" autofocus="${form.fault("who") != null}" aria-describedby="matches">
    </div>
    @if(group.takesNames())
      <button class="go">${page.text(group.addKey())}</button>
    @else
      <%-- Otherwise Enter would press the next button, which starts a weekly series. --%>
      <button hidden disabled></button>
    @endif
    @if(!group.isOver())<button name="weekly" value="1">${page.text("series")}</button>@endif
  </form>
  @if(!group.takesNames())
    @if(form.problem() == null || !group.isOver() || !form.has("action"))<p>${page.text(group.isOver() ? "fault.register.full" : "waitlist.closed")}</p>@endif
  @elseif(group.takesAttendees())
    <p class="soft small">${page.text(group.isCancelled() ? "group.add.present.closed" : "group.add.present.text")}</p>
  @endif
  <div class="stack" id="matches" aria-live="polite">
    @if(form.fault("who") != null)
      <p class="err">${form.fault("who")}</p>
    @elseif(form.has("who") && !asking && (group.takesNames() || form.has("weekly")))
      !{var matches = desk.matches();}
      <p>${page.text(matches.isEmpty() ? "group.matches.none" : group.addsToWaitlist() ? "group.matches.waitlist" : "group.matches")}</p>
      @if(!matches.isEmpty())
        <form class="line" method="post" action="${group.link()}">
          ${choice}
          @for(var member : matches)
            <button class="slot match" name="member" value="${member.id().toString()}">${member.name()}<small>${page.join(member.emailText(), member.phone())}</small></button>
          @endfor
        </form>
      @endif
      <form class="panel stack" method="post" action="${group.link()}">
        ${choice}
        <div class="fields">
          @template.input(form = form, id = "name", label = page.text("name"), value = desk.nameOfNewMember())
          @template.input(form = form, id = "phone", label = page.text("group.phone.optional"), type = "tel")
          @template.input(form = form, id = "email", label = page.text("group.email.optional"), type = "email")
        </div>
        <div class="line">
          <button name="walkIn" value="1">${page.text(group.addsToWaitlist() ? "waitlist.add" : group.isOver() ? "group.add.present" : "schedule.walkIn")}</button>
          @if(group.includesSingleVisit())<span class="soft small">${page.text("pass.single.walkIn")}</span>@endif
        </div>
      </form>
    @endif
  </div>
</section>
