@import dev.bookpost.http.outbox.internal.SuppressionsPage
@param SuppressionsPage list
!{var visit = list.visit();}
!{var words = visit.words();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/suppressions")
  <div class="stack tight"><h1>${words.text("console.suppressions.title")}</h1><p class="soft">${words.text("console.suppressions.text")}</p></div>
  @if(list.done() != null)
    <p class="panel ok" role="status">${list.done()}</p>
  @endif
  @if(list.addresses().items().isEmpty())
    <div class="empty"><p class="soft">${words.text("console.suppressions.none")}</p></div>
  @else
    @if(visit.mayChange())
      <form class="add" method="post">@template.outbox.hidden(visit = visit)
        <div class="field"><label for="address">${words.text("console.address")}</label><input id="address" name="address" type="email" maxlength="254" required></div>
        <button>${words.text("console.suppressions.lift")}</button>
      </form>
      <form class="add" method="get">
        <div class="field"><label for="since">${words.text("unblock.since")}</label><input id="since" name="since" type="datetime-local" required></div>
        <button>${words.text("unblock.all")}</button>
      </form>
    @endif
    <form method="post">@template.outbox.hidden(visit = visit)
      <ul class="rows">
        @for(var row : list.addresses().items())
          <li>
            <div class="stack tight"><a class="name" href="${visit.link("/mails")}?q=${SuppressionsPage.encode(row.address())}">${row.address()}</a><pre>${row.reply()}</pre><span class="soft small">${words.recent(row.suppressedAt())}</span></div>
            @if(visit.mayChange())<button class="small-btn" name="address" value="${row.address()}" aria-label="${words.text("console.suppressions.lift")}: ${row.address()}">${words.text("console.suppressions.lift")}</button>@endif
          </li>
        @endfor
      </ul>
    </form>
    @if(list.addresses().next() != null)
      <p><a href="?cursor=${SuppressionsPage.encode(list.addresses().next())}">${words.text("console.suppressions.more")}</a></p>
    @endif
  @endif
</div>
