@import dev.bookpost.http.outbox.console.inbox.InboxPage
@param InboxPage inbox
!{var visit = inbox.visit();}
!{var words = visit.words();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/inbox")
  <div class="stack tight"><h1>${words.text("console.inbox.title")}</h1><p class="soft">${words.text("console.inbox.text")}</p></div>
  !{var typed = visit.search().fields().get("q");}
  !{var testInbox = visit.host().testInbox();}
  @if(testInbox != null)
    <div class="panel stack"><p>${words.text("console.inbox.test")}</p><p><a class="btn go" href="${testInbox}">${words.text("console.inbox.test.open")}</a></p></div>
  @endif
  @if(testInbox == null || !typed.isEmpty() || !inbox.emails().items().isEmpty())
    @if(!visit.mayReadContents())
      <p class="panel wait">${words.text("mail.hidden")}</p>
    @endif
    <form class="add" method="get" role="search">
      <div class="field"><label for="q">${words.text(visit.mayReadContents() ? "console.inbox.search" : "console.address")}</label><input id="q" name="q" type="search" maxlength="254" value="${typed}"></div>
      <button>${words.text("console.search")}</button>
    </form>
    @if(inbox.emails().items().isEmpty())
      <div class="empty"><p class="soft">${words.text(typed.isEmpty() ? "console.inbox.none" : "console.none")}</p></div>
    @else
      <ul class="rows">
        @for(var email : inbox.emails().items())
          <li>
            <div><a class="name" href="${visit.link(visit.mayReadContents() ? "/inbox" : "/mails")}/${email.id().toString()}${visit.search().with("cursor", "").queryString()}">${InboxPage.subjectOf(email, words)}</a><p class="soft small">${email.recipient()}</p></div>
            <span class="soft small">${words.recent(email.capturedAt())}</span>
          </li>
        @endfor
      </ul>
      @if(inbox.emails().next() != null)
        <p><a href="${visit.search().with("cursor", inbox.emails().next()).queryString()}">${words.text("console.nextPage")}</a></p>
      @endif
      @if(visit.mayChange() && typed.isEmpty())
        <form method="post">@template.outbox.hidden(visit = visit)<button class="danger" name="do" value="clear">${words.text("console.inbox.clear")}</button></form>
      @endif
    @endif
  @endif
</div>
