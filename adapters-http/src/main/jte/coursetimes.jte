@import dev.bookpost.domain.studio.time.Slot
@import dev.bookpost.http.studio.pages.booking.CourseView
@import java.util.List
@param CourseView course
@param List<Slot> others
@if(!others.isEmpty())
  <p>${course.page().text("course.times")}</p>
  <ul class="line">
    @for(var slot : others)<li><a href="${course.link(slot)}">${course.weeklyTime(slot)}</a></li>@endfor
  </ul>
@endif
