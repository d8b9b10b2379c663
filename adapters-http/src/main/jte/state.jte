@import dev.bookpost.http.pages.BookingPages.Booked
@param Booked booked
@param String css = ""
<span class="state ${css} ${booked.look().tone}">@template.icon(name = booked.look().icon)${booked.stateText()}</span>
