@import dev.bookpost.http.outbox.internal.InboxPage
@param InboxPage inbox
!{var visit = inbox.visit();}
!{var words = visit.words();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/inbox")
  <div class="stack tight"><h1>${words.text("console.inbox.title")}</h1><p class="soft">${words.text("console.inbox.text")}</p></div>
  @if(!visit.mayReadContents())
    <p class="panel wait">${words.text("mail.hidden")}</p>
  @endif
  @if(inbox.emails().items().isEmpty())
    <div class="empty"><p class="soft">${words.text("console.inbox.none")}</p></div>
  @else
    <ul class="rows">
      @for(var email : inbox.emails().items())
        <li>
          <div><a class="name" href="${visit.link(visit.mayReadContents() ? "/inbox" : "/mails")}/${email.id().toString()}">${InboxPage.subjectOf(email, words)}</a><p class="soft small">${email.recipient()}</p></div>
          <span class="soft small">${words.recent(email.capturedAt())}</span>
        </li>
      @endfor
    </ul>
    @if(inbox.emails().next() != null)
      <p><a href="?cursor=${inbox.emails().next()}">${words.text("console.older")}</a></p>
    @endif
  @endif
</div>
