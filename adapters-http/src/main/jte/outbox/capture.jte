@import dev.bookpost.http.outbox.console.inbox.CapturePage
@import dev.bookpost.http.outbox.console.inbox.InboxPage
@param CapturePage shown
!{var visit = shown.visit();}
!{var words = visit.words();}
!{var message = shown.message();}
!{var email = message.email();}
!{var here = visit.link("/inbox/" + email.id());}
<div class="stack loose">
  <a class="back" href="${visit.link("/inbox")}${visit.search().queryString()}">@template.outbox.icon(name = "left")${words.text("console.inbox")}</a>
  <div class="stack tight"><h1>${InboxPage.subjectOf(email, words)}</h1>
    <p>${words.text("mail.to", email.recipient())} <span class="soft small">${words.recent(email.capturedAt())}</span></p></div>
  @template.outbox.message(words = words, facts = shown.facts(), downloads = here + "/attachments")
  @if(message.html() != null)
    <section class="stack"><h2 class="hide">HTML</h2>
      <iframe class="mail" src="${here}/html" title="${words.text("mail.preview")}" sandbox="allow-popups allow-popups-to-escape-sandbox"></iframe></section>
  @endif
  @if(message.text() != null)
    <section class="stack"><h2>${words.text("console.inbox.plain")}</h2>
      <pre class="panel">@for(var segment : CapturePage.segments(message.text()))${segment.text()}@if(!segment.link().isEmpty())<a href="${segment.link()}" target="_blank" rel="noreferrer">${segment.link()}</a>@endif@endfor</pre></section>
  @endif
  <p class="line"><a class="btn small-btn" href="${here}/source">${words.text("console.inbox.source")}</a><a class="btn small-btn" href="${visit.link("/mails/" + email.id())}">${words.text("mail.story")}</a></p>
</div>
