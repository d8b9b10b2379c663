@import dev.bookpost.http.outbox.console.diagnostics.TestAlertPage
@param TestAlertPage test
!{var visit = test.visit();}
!{var works = test.result().isDelivered();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "")
  <div class="${works ? "panel ok stack" : "panel bad stack"}"><p class="state">@template.outbox.icon(name = works ? "ok" : "alert")${visit.text("alert.tested")}</p>
    <h1>${visit.text(works ? "alert.accepted" : "alert.failed")}</h1>
    <p>${visit.text(works ? "alert.accepted.do" : "alert.failed.do")}</p>
    @if(!test.answer().isEmpty())<pre>${test.answer()}</pre>@endif
  </div>
  <form method="post">@template.outbox.hidden(visit = visit)
    <p class="line"><button class="go">${visit.text("relay.again")}</button><a class="btn" href="${visit.home()}">${visit.text("console.overview")}</a></p>
  </form>
</div>
