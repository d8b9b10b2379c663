@import dev.bookpost.domain.studio.booking.Resource.Approval
@import dev.bookpost.http.studio.pages.LinkPreview
@import dev.bookpost.http.studio.pages.booking.ChoicePages.Choice
@import dev.bookpost.http.studio.pages.booking.ConsentFields
@import dev.bookpost.http.studio.pages.booking.CourseView
@param Choice choice
!{var page = choice.moving() == null ? choice.form().page() : choice.moving().page();}
!{var form = choice.form();}
!{var resource = choice.resource();}
!{var times = page.times(resource.rules().zone());}
!{var slot = choice.wish().slot();}
!{var cancelUntil = choice.freeUntil();}
!{var pass = choice.pass();}
!{var lacksPass = choice.needsPass() && pass.isEmpty();}
!{var teacher = choice.teacher();}
!{var lateMove = choice.isLateMove();}
!{var moving = choice.moving();}
!{var gone = resource.archived() || slot.start().isBefore(page.now()) || !resource.ownRules().isWithinDays(slot.start());}
!{var when = times.moment(slot.start(), page.now());}
!{var held = choice.held();}
!{var course = choice.course();}
!{var title = page.text(lacksPass && page.member().isPresent() ? "book.pass.title" : choice.waiting().isPresent() ? "waitlist.own" : choice.offersWaitlist() ? "waitlist.full" : moving == null ? "book.title" : choice.isHeldSeat() ? "move.held" : "move.title");}
@template.layout(page = page, title = title, preview = moving == null ? LinkPreview.of(page, resource) : null, content = @`
  <div class="stack loose">
    <h1>${title}</h1>
    @template.becamelate(consent = new ConsentFields(form))
    @if(choice.isHeldSeat())<p>${page.text("move.held.text")}</p>@endif
    @if(choice.followsRefusedJoin())<p class="panel wait" role="status">${page.text("confirm.notJoined")}</p>@endif
    @if(lacksPass && !gone)
      <div class="panel wait stack tight">
        <p>${page.text(page.member().isEmpty() ? "book.pass.visitor" : "book.pass.none")}</p>
        !{var studio = page.letterhead();}
        @if(!(studio.phone() + studio.address()).isEmpty())<p><strong>@template.phone(number = studio.phone()) ${studio.address()}</strong></p>@endif
      </div>
    @endif
    @if(!lacksPass || page.member().isEmpty())
      @template.problem(form = form)
    @else
      @template.unconfirmed(page = page)
    @endif
    @if(held.isPresent())
      <p class="panel wait">${page.text(moving == null || moving.isOwn() ? "book.held" : "book.held.member")} <a href="${page.base()}/bookings/${held.get().id().toString()}">${page.text("booking-changed.button")}</a></p>
    @endif
    <div class="pair">
      <div class="stack">
        @template.chosen(page = page, resource = resource, slot = slot, content = @`
          @if(!teacher.isEmpty())<p>${page.text("booking.teacher")}: ${teacher}</p>@endif
          @if(moving != null)
            <p>${page.text("move.before", times.dayAndSpan(moving.booking().slot()))}</p>
          @endif
          @if(course.isPresent())@template.coursetimes(course = course.get(), others = course.get().otherTimes())@endif
          <p><a href="${page.base()}/resources/${resource.id().toString()}?day=${(gone ? page.now() : slot.start()).atZone(times.zone()).toLocalDate().toString()}${moving == null ? "" : "&move=" + moving.booking().id()}">${page.text("book.other")}</a></p>
        `)
        @if(moving == null)@template.description(text = page.text(resource.description()))@endif
      </div>
      @if(gone)
        <p class="panel wait">${page.text("resource.gone")}</p>
      @elseif(!lacksPass || page.member().isEmpty())
        !{var offer = course.map(CourseView::offer).filter(dates -> dates.dates().size() > 1).orElse(null);}
        !{var booksCourse = offer != null && offer.hasButton();}
        <form class="stack loose who" method="post">
          <input type="hidden" name="start" value="${slot.start().toString()}">
          <input type="hidden" name="minutes" value="${slot.length().toMinutes()}">
          @if(moving == null)
            <input type="hidden" name="key" value="${choice.wish().requestKey()}">
            @if(page.member().isEmpty())
              @template.who(form = form, expectsMember = lacksPass || form.wasSignedOut())
              <p class="small known"><a href="${choice.signInLink()}" target="_blank">${page.text("book.forgot")}</a></p>
            @else
              @template.member(page = page)
            @endif
            @if(choice.waiting().isEmpty() || booksCourse)@template.note(form = form)@endif
          @elseif(!moving.isOwn())
            <p>${page.text("group.member")}: <strong>${page.name(moving.member())}</strong></p>
          @elseif(resource.approval() == Approval.MANUAL && !page.runsDesk() && !choice.isHeldSeat())
            <p class="panel wait">${page.text("move.approval")}</p>
          @endif
          @if(moving != null)@template.moveterms(moving = moving, late = lateMove)@endif
          @if(offer != null)
            <div class="stack">
              <h2>${page.text("course.dates")}</h2>
              @template.coursedates(offer = offer, dates = offer.dates())
              <div class="stack tight">@template.coursebutton(offer = offer)</div>
            </div>
          @endif
          @if(pass.isPresent())<p>${page.text(booksCourse ? "course.visit" : "book.pass.use")} ${page.text("book.pass.balance", pass.get().remaining(), pass.get().visits())}</p>@endif
          @if(choice.waiting().isPresent())
            <div class="panel wait stack tight">
              <p><strong>${page.text("waitlist.position", choice.waiting().get().position())}</strong></p>
              <p>${page.text("waitlist.text")}</p>
              <p><a href="${page.base()}/bookings">${page.text("nav.bookings")}</a></p>
            </div>
          @elseif(choice.offersWaitlist())
            <div class="stack">
              <button class="${booksCourse ? "full" : "go full"}" name="waitlist" value="1">${page.text("waitlist.join")}</button>
              <p class="soft small">${page.text("waitlist.text")}</p>
            </div>
          @else
          <div class="stack"><button class="${booksCourse ? "full" : "go full"}" name="again" value="${held.isPresent() ? "1" : ""}">${moving != null ? page.text("move.button") : held.isPresent() ? page.text("book.again") : page.text("book." + resource.approval(), booksCourse ? page.text("course.only", when) : when)}</button>
          @if(moving == null || moving.isOwn() && !lateMove)
            <p class="soft small">${cancelUntil.isAfter(page.now()) ? page.text("book.free", times.moment(cancelUntil, page.now())) : page.text("cancel.late")} ${page.text("book.mail")}</p>
          @endif
          </div>
          @endif
          @if(choice.offersWeekly())<p><a href="${choice.weeklyLink()}">${page.text("series")}</a></p>@endif
        </form>
      @endif
    </div>
  </div>
`)
