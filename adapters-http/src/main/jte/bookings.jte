@import dev.bookpost.http.studio.pages.booking.BookingPages.MyBookings
@param MyBookings my
!{var page = my.page();}
!{var base = page.base();}
!{var none = my.ahead().isEmpty() && my.past().isEmpty() && my.waiting().isEmpty();}
@template.layout(page = page, title = page.text("nav.bookings"), content = @`
  <div class="stack airy">
    <div class="line"><h1>${page.text("nav.bookings")}</h1>@if(!none)<a class="btn go end" href="${base}/">${page.text("home.title")}</a>@endif</div>
    @template.done(form = my.query())
    @template.unconfirmed(page = page)
    @if(!my.passes().isEmpty())
      <section class="stack"><h2>${page.text("passes")}</h2>@template.passes(page = page, passes = my.passes())</section>
    @endif
    @template.waitlist(page = page, waiting = my.waiting())
    @template.visits(title = page.text("bookings.ahead"), visits = my.ahead())
    @if(!my.past().isEmpty())
      <section class="stack"><h2>${page.text("bookings.past")}</h2>
        <ul class="rows dated">
          @for(var booked : my.past())
            @template.visit(booked = booked, last = @`<a class="small" href="${base}/resources/${booked.resource().id().toString()}">${page.text("bookings.again")}</a>`)
          @endfor
        </ul>
        @if(my.past().size() < my.pastInAll())
          <p>@if(my.showsMost())${my.moreText()}@else<a href="?past=all">${my.moreText()}</a>@endif</p>
        @endif
      </section>
    @endif
    <p><a href="${base}/calendars">${page.text("feeds")}</a></p>
    @if(none)
      <div class="empty">
        <h2>${page.text("bookings.none")}</h2>
        <p class="soft">${page.text("bookings.here")}</p>
        <p class="line">
          @if(my.next().isPresent())
            !{var resource = my.next().get().resource();}
            !{var slot = my.next().get().next().get().slot();}
            <a class="btn go" href="${base}/resources/${resource.id().toString()}/book?start=${slot.start().toString()}&minutes=${slot.length().toMinutes()}">${page.text("book.AUTOMATIC", page.times(resource.rules().zone()).moment(slot.start(), page.now()))}</a>
          @endif
          <a class="btn" href="${base}/">${page.text("back.home")}</a>
        </p>
      </div>
    @endif
  </div>
`)
