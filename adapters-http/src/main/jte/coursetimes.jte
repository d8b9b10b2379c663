@import dev.bookpost.http.studio.pages.booking.CourseView
@param CourseView course
!{var others = course.otherTimes();}
@if(!others.isEmpty())
  <p>${course.page().text("course.times")}</p>
  <ul class="line">
    @for(var slot : others)<li><a href="${course.link(slot)}">${course.weeklyTime(slot)}</a></li>@endfor
  </ul>
@endif
