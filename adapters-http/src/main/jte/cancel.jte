@import dev.bookpost.http.pages.BookingPages.Booked
@import dev.bookpost.http.pages.Look
@param Booked booked
!{var page = booked.page();}
!{var booking = booked.booking();}
!{var own = booked.isOwn();}
!{var status = own ? booking.state().status() : "CONFIRMED";}
!{var title = own ? page.text("cancel." + status) : page.text("cancel.member", page.name(booked.member()));}
!{var cancelUntil = booked.resource().freeCancelUntil(booking);}
@template.layout(page = page, title = title, content = @`
  <div class="stack loose">
    <h1>${title}</h1>
    @template.chosen(page = page, resource = booked.resource(), slot = booking.slot())
    @template.problem(form = booked.form())
    <p>@if(own && booked.look() == Look.CONFIRMED)${page.text(cancelUntil.isAfter(page.now()) ? "cancel.free" : "cancel.late", booked.times().moment(cancelUntil, page.now()))} @endif${page.text("cancel.others")}</p>
    @if(own && booked.isLate())
      <p class="panel wait">${page.text("cancel.recorded")} @if(booking.details().passId() != null)${page.text("cancel.charged")}@endif</p>
    @endif
    <form class="stack mid" method="post">
      @if(!own)
        @template.field(id = "reason", label = page.text("group.cancel.reason"), value = booked.form().typed("reason"), autocomplete = "off", fault = booked.form().fault("reason"))
      @endif
      @if(!own && booked.isLate())<p>${page.text("cancel.asked")}</p>@endif
      @if(booking.details().seriesId() != null && !booking.isRunning(page.now()))
        <label class="check"><input type="checkbox" name="following" value="1">${page.text("series.cancel")}</label>
      @endif
      <div class="line">
        <button class="danger">${page.text("cancel.button." + status)}</button>
        @if(!own && booked.isLate())<button name="memberAsked" value="1">${page.text("cancel.button.late")}</button>@endif
        <a class="btn" href="${page.base()}/bookings/${booking.id().toString()}">${page.text("cancel.keep")}</a>
      </div>
    </form>
  </div>
`)
