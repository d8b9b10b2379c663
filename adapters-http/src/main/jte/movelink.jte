@import dev.bookpost.http.studio.pages.booking.BookingPages
@param BookingPages.Booked booked
@param String css = null
@param String label = null
!{var page = booked.page();}
<a class="${css}" href="${page.base()}/resources/${booked.resource().id().toString()}?move=${booked.booking().id().toString()}&day=${booked.day().toString()}${booked.movesDirectly() ? "&direct=1" : ""}" aria-label="${label}">${page.text("booking.move")}</a>
