@import dev.bookpost.http.outbox.console.suppressions.SuppressionsPage
@param SuppressionsPage list
!{var visit = list.visit();}
!{var words = visit.words();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/suppressions")
  <div class="stack tight"><h1>${words.text("console.suppressions.title")}</h1><p class="soft">${words.text("console.suppressions.text")}</p></div>
  @if(list.done() != null)
    <p class="panel ok" role="status">${list.done()}</p>
  @endif
  <form class="add" method="get" role="search">
    <div class="field"><label for="q">${words.text("console.search")}</label>@template.outbox.input(visit = visit, name = "q", type = "search", maxLength = 254, value = list.searched(), hint = words.text("console.suppressions.search"))</div>
    <button>${words.text("console.search")}</button>
  </form>
  @if(list.addresses().items().isEmpty())
    <div class="empty"><p class="soft">${words.text(list.searched().isEmpty() ? "console.suppressions.none" : "console.suppressions.noMatch")}</p></div>
  @else
    <form method="post">@template.outbox.hidden(visit = visit)
      <ul class="rows">
        @for(var row : list.addresses().items())
          <li>
            <div class="stack tight"><a class="name" href="${visit.link("/mails")}?q=${SuppressionsPage.encode(row.address())}">${row.address()}</a>
              <p>${words.whySuppressed(row)}</p>
              @if(row.isListed())<small class="warn">${words.text("suppressed.LISTED.do")}</small>@endif
              <pre>${row.row().reply()}</pre><span class="soft small">${words.text("suppressed.since", words.dayAndClock(row.row().suppressedAt()))}</span></div>
            @if(visit.mayChange())<button class="small-btn" name="address" value="${row.address()}" aria-label="${words.text("console.suppressions.lift")}: ${row.address()}">${words.text("console.suppressions.lift")}</button>@endif
          </li>
        @endfor
      </ul>
    </form>
    @if(list.addresses().next() != null)
      <p><a href="?q=${SuppressionsPage.encode(list.searched())}&amp;cursor=${SuppressionsPage.encode(list.addresses().next())}">${words.text("console.suppressions.more")}</a></p>
    @endif
  @endif
  @if(list.offersBulkUnblock())
    <form class="add" method="get">
      <div class="field"><label for="since">${words.text("unblock.since")}</label>@template.outbox.input(visit = visit, name = "since", type = "datetime-local", isRequired = true)</div>
      <button>${words.text("unblock.all")}</button>
    </form>
  @endif
</div>
