@import dev.bookpost.http.studio.pages.booking.CourseOffer
@param CourseOffer offer
<button class="go full" name="${CourseOffer.FIELD}" value="${offer.buttonValue()}">${offer.buttonText()}</button>
@if(offer.resource().requirements().pass())<p class="soft small">${offer.page().text("course.visits", offer.available().size())}</p>@endif
