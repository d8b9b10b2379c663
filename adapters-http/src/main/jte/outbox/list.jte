@import dev.bookpost.application.outbox.operations.Tab
@import dev.bookpost.http.outbox.console.list.EmailExport
@import dev.bookpost.http.outbox.console.list.ListPage

@param ListPage list
!{var visit = list.visit();}
!{var words = visit.words();}
!{var search = visit.search();}
!{var results = list.results();}
!{var acts = !list.actions().isEmpty();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/mails")
  <h1 class="hide">${words.text("console.mails")}</h1>
  @if(!list.done().isEmpty())
    <p class="panel ok" role="status">${String.join(" ", list.done())}</p>
  @endif
  @if(ListPage.ignoredField(visit).isPresent())
    <p class="panel wait">${words.text("console.ignored", ListPage.ignoredField(visit).get())}</p>
  @endif
  @template.outbox.search(form = list.form())
  <nav class="seg tabs" aria-label="${words.text("console.state")}">
    @for(var tab : results.counts().keySet())
      <a href="${list.linkTo(tab)}" aria-current="${tab == list.tab()}">${words.text("group." + tab)}&nbsp;<span class="soft small">${results.countOf(tab, words)}</span></a>
    @endfor
  </nav>
  @if(!list.linkedFilters().isEmpty())
    <p class="line"><strong>${String.join(" · ", list.linkedFilters())}</strong><a href="${list.linkToWholeTab()}">${words.text("console.filters.remove")}</a></p>
  @endif
  !{var restored = list.linkToRestored();}
  @if(restored.isPresent())
    <p class="panel wait">${words.text("console.restored.among")} <a id="restored" href="${restored.get()}">${words.text("console.restored.review")}</a></p>
  @endif
  @if(list.tab() == Tab.SENT)
    <p class="soft small">${words.text("console.sent.means")}</p>
  @endif
  @if(results.isCut())
    <p class="panel wait">${words.text("console.undelivered.cut")}</p>
  @endif
  @if(results.isPartial())
    <p class="panel wait">${list.windowNote()}
      @if(list.searched().afterSeq() > 0)<a href="${search.with("window", list.searched().afterSeq()).queryString()}">${words.text("console.window.older")}</a>@endif</p>
  @endif
  @if(list.rows().isEmpty())
    <div class="empty"><p>${words.text(results.isPartial() ? "console.none.part" : "console.none")}</p>
      @if(list.subjectSearchLink().isPresent())<p><a class="btn" href="${list.subjectSearchLink().get()}">${words.text("console.subject.offer")}</a></p>@endif
      <p class="soft">${words.text(list.isBySubject() ? "console.subject.help" : "console.search.help")}</p></div>
  @else
    <form class="stack" method="post" action="${visit.link("/check")}">@template.outbox.hidden(visit = visit)
      @for(var field : (list.isBySubject() ? list.searchOfShownPart() : search).fields().entrySet())<input type="hidden" name="${field.getKey()}" value="${field.getValue()}">@endfor
      @if(acts)
        <script src="${visit.link("/assets/bulk.js")}" defer></script>
        <div class="line">
          @for(var action : list.actions())
            <button class="${action.sends() ? null : "danger"}" name="do" value="${action.formName()}">${words.text("console." + action.word())}</button>
            @if(list.isExact())<button class="${action.sends() ? null : "danger"}" name="do" value="${action.formName()}-all">${list.labelForAll(action)}</button>@endif
          @endfor
          <span class="soft small">${words.text(list.isExact() ? "console.first" : "console.inexact")}</span>
        </div>
      @endif
      <table>
        <thead><tr>@if(acts)<th scope="col"><span class="hide">${words.text("console.choose")}</span><input type="checkbox" id="select-page" aria-label="${words.text("console.choose.page")}" hidden></th>@endif<th scope="col">${words.text("console.mail")}</th><th scope="col">${words.text("console.state")}</th><th scope="col" class="num opt">${words.text("console.tries")}</th><th scope="col" class="num opt">${words.text("console.last")}</th><th scope="col" class="num">${words.text("console.queued")}</th></tr></thead>
        <tbody>
          @for(var email : list.rows())
            !{var mail = email.mail();}
            !{var name = list.names().get(mail.recipient());}
            <tr>@if(acts)<td class="tick"><input type="checkbox" name="id" value="${mail.id().toString()}" aria-label="${words.text("console.choose.one", mail.recipient())}"></td>@endif<td>@template.outbox.recipient(visit = visit, mail = mail, name = name, subject = list.subjects().get(mail.id()))</td><td>@template.outbox.state(words = words, email = email)</td><td class="num opt">${ListPage.countedAttempts(email)}</td><td class="num opt">${mail.log().isEmpty() ? "" : words.recent(mail.log().getLast().at())}</td><td class="num">${words.recent(mail.enqueuedAt())}</td></tr>
          @endfor
      </tbody></table>
      <p class="line"><a href="${list.exportLink()}">${words.text("console.export")}</a> <span class="soft small">${list.isBySubject() ? words.text("console.export.subject") : words.text("console.export.limit", EmailExport.MAX_ROWS)}</span></p>
      @if(list.next() != null)
        <p><a href="${search.with("cursor", list.next()).queryString()}">${words.text("console.nextPage")}</a></p>
      @endif
    </form>
  @endif
</div>
