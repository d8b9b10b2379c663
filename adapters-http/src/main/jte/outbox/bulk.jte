@import dev.bookpost.http.outbox.internal.BulkPage
@param BulkPage check
!{var visit = check.visit();}
!{var words = visit.words();}
!{var preview = check.plan();}
!{var key = check.key();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/mails")
  <div class="panel stack">
    <h1>${check.title()}</h1>
    @for(var line : check.outcomes())
      <p>${line}</p>
    @endfor
    <form class="line" method="post" action="${visit.link("/mails")}">@template.outbox.hidden(visit = visit)
      @for(var field : check.fields().entrySet())
        @for(var value : field.getValue())
          <input type="hidden" name="${field.getKey()}" value="${value}">
        @endfor
      @endfor
      @if(check.button().isPresent() && visit.mayChange())
        <button class="${check.discards() ? "danger" : "go"}">${check.button().get()}</button>
      @endif
      <a class="btn" href="${check.back()}">${words.text("check.back")}</a>
    </form>
  </div>
  <table>
    <thead><tr><th scope="col">${words.text("console.mail")}</th><th scope="col">${words.text("check.happens")}</th><th scope="col" class="num">${words.text("console.queued")}</th></tr></thead>
    <tbody>
      @for(var mail : preview.first())
        !{var objection = check.objectionTo(mail);}
        <tr><td>@template.outbox.recipient(visit = visit, mail = mail, name = check.names().get(mail.recipient()), subject = check.subjects().get(mail.id()))</td><td><span class="state ${objection.isPresent() ? "off" : check.discards() ? "bad" : "ok"}">@template.outbox.icon(name = objection.isPresent() || check.discards() ? "x" : "ok")${words.text(objection.isEmpty() ? key + ".one" : "objection." + objection.get())}</span></td><td class="num">${words.recent(mail.enqueuedAt())}</td></tr>
      @endfor
  </tbody></table>
  @if(preview.result().matched() > preview.first().size())
    <p class="soft">${words.text("check.more", preview.result().matched() - preview.first().size())}</p>
  @endif
</div>
