@import dev.bookpost.http.studio.pages.PhoneLink
@param String number
@param String id = null
!{var link = PhoneLink.of(number);}
@if(link == null)${number}@else<a class="tel" id="${id}" href="${link}">${number}</a>@endif