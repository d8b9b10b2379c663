@import dev.bookpost.application.outbox.internal.operations.EmailStatus
@import dev.bookpost.domain.outbox.MailState
@import dev.bookpost.http.outbox.internal.Words
@import java.util.List
@param Words words
@param EmailStatus email
!{var mail = email.mail();}
!{var state = mail.state();}
!{var sent = email.wasCaptured() ? "attempt.captured" : email.failure() != null ? "mail.undelivered" : email.deliveredAt() != null ? "mail.delivered" : "mail.state.SENT";}
!{var label = state == MailState.SENT ? sent : "mail.state." + state;}
!{var tone = state == MailState.DEAD || mail.bounced() ? "bad" : state == MailState.SENT && !email.wasCaptured() ? "ok" : "off";}
!{var icon = state == MailState.DEAD || mail.bounced() ? "alert" : state == MailState.SENT && !email.wasCaptured() ? "ok" : mail.finishedAt() != null ? "x" : "clock";}
<span class="state ${tone}">@template.outbox.icon(name = icon)${words.text(label)}</span>@if(email.failure() != null)<small>${words.text("mail.failed")}</small>@elseif(mail.bounce() != null)<small>${words.bounce(mail.bounce())}</small>@elseif(mail.reason() != null)<small>${words.text(state == MailState.DEAD ? Words.keyOfDeath(List.of(mail)) : "reason." + mail.reason())}</small>@elseif(mail.state() == MailState.PENDING && mail.nextAttemptAt().isAfter(words.now()))<small>${words.text("mail.state.later", words.dayAndClock(mail.nextAttemptAt()))}</small>@endif@if(email.mayHaveArrived())<small class="warn">${words.text("mail.mayHaveArrived")}</small>@endif
