@import dev.bookpost.http.outbox.console.email.DiscardQuestion
@param DiscardQuestion question
!{var visit = question.visit();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/mails")
  <div class="panel wait stack">
    <h1>${visit.text("check.discard", 1)}</h1>
    <p><strong>${visit.text("mail.to", question.email().recipient())}</strong></p>
    <p>${visit.text("mail.discard.last")}</p>
    <form class="line" method="post">@template.outbox.hidden(visit = visit)@template.outbox.searchfields(visit = visit)
      <button class="danger" name="do" value="discard">${visit.text("mail.discard")}</button>
      <a class="btn" href="${visit.link("/mails")}/${question.email().id().toString()}${visit.search().queryString()}">${visit.text("check.back")}</a>
    </form>
  </div>
</div>
