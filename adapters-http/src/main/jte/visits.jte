@import dev.bookpost.http.studio.pages.booking.BookingPages
@param String title
@param java.util.List<BookingPages.Booked> visits
@if(!visits.isEmpty())
  <section class="stack">
    <h2>${title}</h2>
    <ul class="rows dated">
      @for(var booked : visits)
        @template.visit(booked = booked, last = @`@template.state(booked = booked, css = "small")`)
      @endfor
    </ul>
  </section>
@endif
