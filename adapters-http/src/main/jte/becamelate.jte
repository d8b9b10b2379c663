@import dev.bookpost.http.studio.pages.booking.ConsentFields
@param ConsentFields consent
@if(consent.question() != null)<p class="panel bad" role="alert" tabindex="-1" autofocus>${consent.question()}</p>@endif
