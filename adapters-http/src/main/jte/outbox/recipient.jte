@import dev.bookpost.domain.outbox.TrackedMail
@import dev.bookpost.http.outbox.console.visit.Visit
@param Visit visit
@param TrackedMail mail
@param String name
@param String subject
<a href="${visit.link("/mails")}/${mail.id().toString()}${visit.search().queryString()}">${subject != null ? subject : visit.words().title(mail.kind())}</a><small>@if(name != null && !name.isEmpty())${name}<span class="opt">, ${mail.recipient()}</span>@else${mail.recipient()}@endif</small>@if(mail.referenceText() != null)<small class="note">${mail.referenceText()}</small>@endif
