@import dev.bookpost.http.studio.pages.booking.BookingPages.Booked
@param Booked booked
@param String css = ""
<span class="state ${css} ${booked.look().tone}">@template.icon(name = booked.look().icon)${booked.stateText()}</span>
