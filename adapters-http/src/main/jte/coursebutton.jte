@import dev.bookpost.http.studio.pages.booking.CourseOffer
@param CourseOffer offer
!{var address = offer.addressText();}
@if(offer.hasButton())
  <button class="go full" name="${CourseOffer.FIELD}" value="${offer.buttonValue()}">${offer.buttonText()}</button>
  @if(offer.resource().requirements().pass())<p class="soft small">${offer.page().text("course.visits", offer.available().size())}</p>@endif
@endif
@if(!address.isEmpty())<p class="${offer.hasButton() ? "soft small" : null}">${address}</p>@endif
