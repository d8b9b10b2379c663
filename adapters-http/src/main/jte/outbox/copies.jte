@import dev.bookpost.http.outbox.console.email.EmailPage
@param EmailPage shown
!{var visit = shown.visit();}
!{var words = visit.words();}
!{var resend = shown.resend();}
!{var related = resend.related();}
!{var later = related.later();}
!{var loss = shown.email().loss();}
@if(related.originalId() != null)
  <p>${words.text(related.isSideCopy() ? "resend.isSideCopy" : "resend.isCopy")} <a href="${visit.link("/mails")}/${related.originalId().toString()}">${words.text("resend.original")}</a></p>
@endif
@for(var copy : related.copies())
  <p class="line"><a href="${visit.link("/mails")}/${copy.id().toString()}">${words.text("resend.copy", copy.recipient(), words.recent(copy.enqueuedAt()))}</a>@template.outbox.state(words = words, email = shown.statusOf(copy))</p>
@endfor
@if(later != null && (resend.offersCopy() || related.blocksRequeue()))
  <div class="panel wait stack tight">
    <p>${words.text(resend.offersCopy() ? "resend.later" : "objection.SUPERSEDED.one")}</p>
    <p class="line"><a href="${visit.link("/mails")}/${later.id().toString()}">${words.text("resend.later.email", shown.titleOf(later), later.recipient())}</a>@template.outbox.state(words = words, email = shown.statusOf(later))</p>
  </div>
@endif
@if(visit.mayChange() && resend.whyNoContents() == null)
  @if(shown.offersCopy())
    <form class="line" method="post">@template.outbox.hidden(visit = visit)@template.outbox.searchfields(visit = visit)
      <input type="hidden" name="copies" value="${related.copyCount()}"><input type="hidden" name="open" value="${String.valueOf(loss.isOpen())}">
      @template.outbox.twice(shown = shown)
      <button name="do" value="copy">${shown.correctedAddress() == null ? words.text("resend.button") : words.text("resend.button.to", shown.correctedAddress())}</button>
      @if(shown.email().mail().finishedAt() == null)<span class="soft small">${words.text("resend.dead")}</span>@endif
    </form>
  @elseif(resend.refusal() != null && shown.requeueAction().isEmpty())
    <p class="soft">${words.text(resend.refusal().textKey())}</p>
  @endif
  @if(resend.takesAddress())
    <details open="${!visit.parameters().mistakes().isEmpty()}"><summary class="plain">${words.text("resend.elsewhere")}</summary>
      <form class="stack tight" method="post">@template.outbox.hidden(visit = visit)@template.outbox.searchfields(visit = visit)
        <input type="hidden" name="copies" value="${related.copyCount()}"><input type="hidden" name="open" value="${String.valueOf(loss.isOpen())}">
        <div class="field mid"><label for="address">${words.text("console.address")}</label>@template.outbox.input(visit = visit, name = "address", type = "email", maxLength = 254, isRequired = true)</div>
        <label class="check"><input type="checkbox" name="correct" value="true" checked="${shown.isCorrection()}">${words.text("resend.correct")}</label>
        <p class="soft small">${words.text("resend.correct.hint")} ${words.text("resend.elsewhere.warning")}</p>
        <p><button name="do" value="copy">${words.text("relay.send")}</button></p>
      </form>
    </details>
  @endif
@endif
@if(visit.mayChange() && loss.isOpen() && shown.email().mail().finishedAt() != null)
  <form class="line" method="post">@template.outbox.hidden(visit = visit)@template.outbox.searchfields(visit = visit)
    <button class="danger" name="do" value="dismiss">${words.text("mail.dismiss")}</button><span class="soft small">${words.text("mail.dismiss.hint")}</span>
  </form>
@endif
