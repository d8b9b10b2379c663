@import dev.bookpost.http.outbox.internal.ResendAllPage
@param ResendAllPage page
!{var visit = page.visit();}
!{var words = visit.words();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/mails")
  <div class="panel stack">
    <h1>${page.title()}</h1>
    @for(var line : page.lines())
      <p>${line}</p>
    @endfor
    <form class="line" method="post" action="${visit.link("/resend")}">@template.outbox.hidden(visit = visit)@template.outbox.searchfields(visit = visit)
      @if(page.upTo() != null && visit.mayChange())
        <input type="hidden" name="upTo" value="${page.upTo()}">
        <button class="go">${words.text("console.requeue.all")}</button>
      @endif
      @if(page.hasSuppressed())<a class="btn" href="${visit.link("/suppressions")}">${words.text("console.suppressions.open")}</a>@endif
      <a class="btn" href="${page.back()}">${words.text("resend.back")}</a>
    </form>
  </div>
  @if(!page.rows().isEmpty())
    <table>
      <thead><tr><th scope="col">${words.text("console.mail")}</th><th scope="col">${words.text("check.happens")}</th><th scope="col" class="num">${words.text("console.queued")}</th></tr></thead>
      <tbody>
      @for(var row : page.rows())
        !{var isSent = row.refusal() == null;}
        <tr><td>@template.outbox.recipient(visit = visit, mail = row.email(), name = row.name(), subject = row.subject())</td><td><span class="state ${isSent ? "ok" : "off"}">@template.outbox.icon(name = isSent ? "ok" : "x")${words.text(isSent ? "check.requeue.one" : "resend.skip")}</span>@if(!isSent)<small>${words.text(row.refusal().textKey())}</small>@endif</td><td class="num">${words.recent(row.email().enqueuedAt())}</td></tr>
      @endfor
      </tbody></table>
  @endif
</div>
