@import dev.bookpost.http.studio.pages.booking.OwnCourseView
@param OwnCourseView view
!{var page = view.booked().page();}
!{var times = view.booked().times();}
<section class="panel stack">
  <h2>${page.text(view.booked().isOwn() ? "course.own" : "course.own.member")}</h2>
  <ul class="course-dates small">
    @for(var date : view.course().bookings())
      !{var look = view.look(date);}
      !{var when = times.near(date.slot().start(), page.now());}
      <li>
        <strong>@if(view.isOther(date))<a href="${page.base()}/bookings/${date.id().toString()}">${when}</a>@else${when}@endif</strong>
        <span><span class="state ${look.tone}">@template.icon(name = look.icon)${page.text("look." + look)}</span></span>
      </li>
    @endfor
  </ul>
  @if(view.leaveLink().isPresent())<p><a href="${view.leaveLink().get()}">${page.text("course.leave")}</a></p>@endif
</section>
