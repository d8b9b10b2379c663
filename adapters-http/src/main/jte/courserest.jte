@import dev.bookpost.http.studio.pages.booking.CourseView
@param CourseView course
!{var page = course.page();}
!{var offer = course.offer();}
!{var times = course.otherTimes();}
@if(!offer.others().isEmpty() || !times.isEmpty())
  <section class="panel stack">
    <h2>${page.text("course.rest")}</h2>
    @if(!offer.others().isEmpty())
      <p>${page.text("course.rest.text")}</p>
      @template.coursedates(offer = offer, dates = offer.others())
      @if(!offer.available().isEmpty())
        <form class="stack tight mid" method="post" action="${course.link(offer.available().getFirst())}">@template.coursebutton(offer = offer)</form>
      @endif
    @endif
    @template.coursetimes(course = course, others = times)
  </section>
@endif
