@import dev.bookpost.http.outbox.console.suppressions.SuppressionsPage
@param SuppressionsPage.Question question
!{var visit = question.visit();}
!{var address = question.address();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/suppressions")
  <div class="panel wait stack">
    <h1>${visit.text("unblock.one", address.address())}</h1>
    <p>${visit.text("unblock.complained")}</p>
    @if(address.isListed())<p>${visit.text("advice.listed")}</p>@endif
    <form class="line" method="post" action="${visit.link("/suppressions")}">@template.outbox.hidden(visit = visit)
      <input type="hidden" name="address" value="${address.address()}">
      <input type="hidden" name="confirmed" value="true">
      <button class="danger">${visit.text("console.suppressions.lift")}</button>
      <a class="btn" href="${visit.link("/suppressions")}">${visit.text("check.back")}</a>
    </form>
  </div>
</div>
