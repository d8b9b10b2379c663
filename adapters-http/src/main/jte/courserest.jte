@import dev.bookpost.http.studio.pages.booking.CourseView
@param CourseView course
!{var page = course.page();}
!{var offer = course.offerOfOthers().orElse(null);}
@if(offer != null || !course.otherTimes().isEmpty())
  <section class="panel stack">
    <h2>${page.text("course.rest")}</h2>
    @if(offer != null)
      <p>${page.text(offer.needsConfirmation() ? "course.unconfirmed" : "course.rest.text")}</p>
      @template.coursedates(offer = offer)
      @if(offer.hasButton())
        <form class="stack tight mid" method="post" action="${course.link(offer.available().getFirst())}">@template.coursebutton(offer = offer)</form>
      @endif
    @endif
    @template.coursetimes(course = course)
  </section>
@endif
