@import dev.bookpost.http.outbox.console.suppressions.UnblockPage
@param UnblockPage check
!{var visit = check.visit();}
!{var words = visit.words();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/suppressions")
  <div class="panel stack">
    <h1>${words.text("unblock.question", check.addresses())}</h1>
    <p>${words.text("unblock.since")}: ${words.dayAndClock(check.since())}</p>
    <p>${words.text("unblock.text")}</p>
    <form class="line" method="post" action="${visit.link("/suppressions")}">@template.outbox.hidden(visit = visit)
      <input type="hidden" name="since" value="${check.since().toString()}">
      <input type="hidden" name="upTo" value="${check.upTo().toString()}">
      @if(check.addresses() > 0 && visit.mayChange())
        <button class="go">${words.text("unblock.all")}</button>
      @endif
      <a class="btn" href="${visit.link("/suppressions")}">${words.text("check.back")}</a>
    </form>
  </div>
</div>
