@import dev.bookpost.http.studio.pages.booking.BookingPages.Booked
@param Booked booked
@param String query = ""
!{var page = booked.page();}
!{var id = booked.booking().id().toString();}
!{var action = page.base() + "/bookings/" + id + "/decide" + query;}
<div class="line">
  <form method="post" action="${action}"><input type="hidden" name="revision" value="${booked.booking().revision()}"><button class="go" id="approve-${id}" name="approve" value="1">${page.text(booked.booking().details().offered() ? "waitlist.offer.accept" : "booking.approve")}</button></form>
  <details id="reject-${id}" hx-preserve open="${booked.form().fault("reason") != null}"><summary class="btn" id="answer-${id}">${page.text("booking.reject")}</summary>
    <form class="stack" method="post" action="${action}">
      <input type="hidden" name="revision" value="${booked.booking().revision()}">
      @template.field(id = "reason-" + id, name = "reason", label = page.text("booking.reject.reason"), value = booked.form().typed("reason"), autocomplete = "off", fault = booked.form().fault("reason"))
      <div><button class="danger" id="send-${id}">${page.text("booking.reject")}</button></div>
    </form>
  </details>
</div>
