@import dev.bookpost.application.studio.course.CourseDates.CourseDate
@import dev.bookpost.http.studio.pages.booking.CourseOffer
@import java.util.List
@param CourseOffer offer
@param List<CourseDate> dates
!{var page = offer.page();}
<ul class="course-dates small">
  @for(var date : dates)
    <li>
      <strong>${offer.view().times().nearDay(date.slot().start(), page.now())}</strong>
      <span><span class="${offer.tone(date)}">${offer.statusText(date)}</span>@if(offer.linksToWaitlist(date)) · <a href="${offer.view().link(date.slot())}">${page.text("waitlist")}</a>@endif</span>
    </li>
  @endfor
</ul>
