@import dev.bookpost.application.desk.Deliveries
@import dev.bookpost.domain.outbox.MailState
@import dev.bookpost.http.pages.Page
@param Page page
@param Deliveries.Entry entry
!{var mail = entry.mail();}
!{var state = mail.state();}
!{var sent = entry.wasCaptured() ? "attempt.captured" : entry.failure() != null ? "mail.undelivered" : entry.deliveredAt() != null ? "mail.delivered" : "mail.state.SENT";}
!{var label = state == MailState.SENT ? sent : "mail.state." + state;}
!{var tone = state == MailState.DEAD || mail.bounced() ? "bad" : state == MailState.SENT && !entry.wasCaptured() ? "ok" : "off";}
!{var icon = state == MailState.DEAD || mail.bounced() ? "alert" : state == MailState.SENT && !entry.wasCaptured() ? "ok" : mail.finishedAt() != null ? "x" : "clock";}
<span class="state ${tone}">@template.icon(name = icon)${page.text(label)}</span>@if(entry.failure() != null)<small>${page.text("mail.failed")}</small>@elseif(mail.bounce() != null)<small>${page.text("bounce." + mail.bounce().type())}</small>@elseif(mail.reason() != null)<small>${page.text("reason." + mail.reason())}</small>@elseif(mail.state() == MailState.PENDING && mail.nextAttemptAt().isAfter(page.now()))<small>${page.text("mail.state.later", page.times(page.studio().zone()).near(mail.nextAttemptAt(), page.now()))}</small>@endif
