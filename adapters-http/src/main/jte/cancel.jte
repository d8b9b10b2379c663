@import dev.bookpost.http.studio.pages.Look
@import dev.bookpost.http.studio.pages.Reach
@import dev.bookpost.http.studio.pages.booking.BookedTime
@import dev.bookpost.http.studio.pages.booking.BookingPages.Booked
@import dev.bookpost.http.studio.pages.booking.ConsentFields
@import dev.bookpost.http.studio.pages.booking.OwnCourseView
@param Booked booked
!{var page = booked.page();}
!{var booking = booked.booking();}
!{var own = booked.isOwn();}
!{var status = !own ? "CONFIRMED" : booking.details().offered() ? "OFFERED" : booking.state().status().name();}
!{var course = OwnCourseView.of(booked);}
!{var leaving = course.filter(OwnCourseView::isLeaving);}
!{var title = own ? page.text(leaving.isPresent() ? "course.leave.title" : "cancel." + status) : page.text(leaving.isPresent() ? "course.leave.member" : "cancel.member", page.name(booked.member()));}
!{var policy = booked.policy();}
!{var cancelUntil = policy.freeUntil();}
!{var late = policy.isLate(page.now());}
!{var forMember = booked.canBeCancelledForMember();}
!{var consent = new ConsentFields(booked.form());}
@template.layout(page = page, title = title, content = @`
  <div class="stack loose">
    <h1>${title}</h1>
    @template.chosen(page = page, resource = booked.resource(), slot = booking.slot())
    @if(leaving.isPresent())<p><strong>${leaving.get().leavingText()}</strong></p>@endif
    @template.problem(form = booked.form())
    @template.becamelate(consent = consent)
    <p>@if(own && booked.look() == Look.CONFIRMED)${page.text(cancelUntil.isAfter(page.now()) ? "cancel.free" : "cancel.late", booked.times().moment(cancelUntil, page.now()))} @endif${page.text(booked.look().isCalledOff() ? "cancel.closed" : "cancel.others")}</p>
    @if(own && late)
      <p class="panel wait">${page.text("cancel.recorded")} @if(booking.details().passId() != null)${page.text("cancel.charged")}@endif</p>
    @endif
    @if(!own)@template.unreachable(page = page, filter = Reach.of(booking), outcome = forMember ? "unreachable.cancel" : "unreachable.listed")@endif
    <form class="stack mid" method="post">
      @template.seen(form = booked.form(), saved = BookedTime.of(booked).savedWith(course.map(OwnCourseView::course)))
      <input type="hidden" name="lateDates" value="${consent.lateDates(late)}">
      @if(!own)
        @template.field(id = "reason", label = page.text("group.cancel.reason"), value = booked.form().typed("reason"), autocomplete = "off", fault = booked.form().fault("reason"))
      @endif
      @if(forMember && late)<p>${page.text("cancel.asked")}</p>@endif
      !{var following = leaving.isPresent() ? "" : booked.followingText();}
      @if(leaving.isPresent())
        <input type="hidden" name="following" value="1">
      @elseif(!following.isEmpty())
        <label class="check"><input type="checkbox" name="following" value="1" checked="${booked.form().has("following")}">${following}</label>
      @endif
      <div class="line">
        @if(forMember)<button class="danger" name="memberAsked" value="${late ? "free" : "1"}">${page.text(late ? "cancel.button.excused" : "cancel.button.asked")}</button>@endif
        @if(forMember && late)<button class="danger" name="memberAsked" value="1">${page.text("cancel.button.late")}</button>@endif
        <button class="danger">${page.text(!own ? "cancel.button.studio" : leaving.isPresent() ? "course.leave" : "cancel.button." + status)}</button>
        <a class="btn" href="${page.base()}/bookings/${booking.id().toString()}">${page.text("cancel.keep")}</a>
      </div>
    </form>
  </div>
`)
