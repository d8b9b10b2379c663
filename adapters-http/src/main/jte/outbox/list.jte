@import dev.bookpost.application.outbox.internal.operations.Operations.Tab
@import dev.bookpost.http.outbox.internal.list.EmailExport
@import dev.bookpost.http.outbox.internal.list.ListPage

@param ListPage list
!{var visit = list.visit();}
!{var words = visit.words();}
!{var search = visit.search();}
!{var fields = search.fields();}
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
  <form class="stack" method="get" role="search">
    <input type="hidden" name="state" value="${list.tab().name()}">
    @for(String field : new String[] {"reason", "loss", "lostSince"})<input type="hidden" name="${field}" value="${fields.get(field)}">@endfor
    <div class="filters">
      <div class="field main"><label for="q">${words.text("console.search")}</label><input id="q" name="q" type="search" value="${fields.get("q")}" placeholder="${words.text("console.search.hint")}"></div>
      @if(list.offersSubjectSearch())<div class="field"><label for="subject">${words.text("console.subject")}</label><input id="subject" name="subject" type="search" maxlength="200" value="${fields.get("subject")}"></div>@endif
      @if(list.tab() == Tab.UNDELIVERED)
        <div class="field"><label for="cause">${words.text("console.cause")}</label>
          <select id="cause" name="cause"><option value="">${words.text("console.causes.any")}</option>
            @for(var cause : list.causes())
              <option value="${cause.key()}" selected="${cause.key().equals(fields.get("cause"))}">${words.cause(cause)}</option>
            @endfor
          </select></div>
      @endif
      <button>${words.text("console.search")}</button>
    </div>
    <details open="${list.hasMoreFilters()}"><summary class="plain">${words.text("console.filters")}</summary>
      <div class="filters">
        <div class="field"><label for="reference">${words.text("mail.reference")}</label><input id="reference" name="reference" maxlength="200" value="${fields.get("reference")}"></div>
        <div class="field"><label for="kind">${words.text("console.kind")}</label>
          @if(visit.host().kinds().isEmpty())
            <input id="kind" name="kind" maxlength="200" value="${fields.get("kind")}">
          @else
            <select id="kind" name="kind"><option value="">${words.text("console.kinds")}</option>
              @for(var kind : visit.host().kinds())
                <option value="${kind}" selected="${kind.equals(fields.get("kind"))}">${words.title(kind)}</option>
              @endfor
            </select>
          @endif
        </div>
        @for(String time : new String[] {"since", "until"})
          <div class="field main"><label for="${time}">${words.text("console." + time)}</label><input id="${time}" name="${time}" type="datetime-local" value="${list.localTime(time)}"></div>
        @endfor
      </div>
    </details>
  </form>
  <nav class="seg tabs" aria-label="${words.text("console.state")}">
    @for(var tab : list.counts().keySet())
      <a href="${list.linkTo(tab)}" aria-current="${tab == list.tab()}">${words.text("group." + tab)}&nbsp;<span class="soft small">${words.number(list.counts().get(tab))}</span></a>
    @endfor
  </nav>
  @if(!list.linkedFilters().isEmpty())
    <p class="line"><strong>${String.join(" · ", list.linkedFilters())}</strong><a href="${list.linkToWholeTab()}">${words.text("console.filters.remove")}</a></p>
  @endif
  !{var restored = list.linkToRestored();}
  @if(restored.isPresent())
    <p class="panel wait">${words.text("console.restored.among")} <a id="restored" href="${restored.get()}">${words.text("console.restored.review")}</a></p>
  @endif
  @if(list.isCut())
    <p class="panel wait">${words.text("console.undelivered.cut")}</p>
  @endif
  @if(list.isPartial())
    <p class="panel wait">${list.windowNote()}
      @if(list.searched().afterSeq() > 0)<a href="${search.with("window", list.searched().afterSeq()).queryString()}">${words.text("console.window.older")}</a>@endif</p>
  @endif
  @if(list.rows().isEmpty())
    <div class="empty"><p>${words.text(list.isPartial() ? "console.none.part" : "console.none")}</p>
      @if(list.subjectSearchLink().isPresent())<p><a class="btn" href="${list.subjectSearchLink().get()}">${words.text("console.subject.offer")}</a></p>@endif
      <p class="soft">${words.text(list.isBySubject() ? "console.subject.help" : "console.search.help")}</p></div>
  @else
    <form class="stack" method="post" action="${visit.link("/check")}">@template.outbox.hidden(visit = visit)
      @for(var field : (list.isBySubject() ? list.searchOfShownPart() : search).fields().entrySet())<input type="hidden" name="${field.getKey()}" value="${field.getValue()}">@endfor
      @if(acts)
        <div class="line">
          @for(var action : list.actions())
            <button class="${action.sends() ? null : "danger"}" name="do" value="${action.formName()}">${words.text("console." + action.word())}</button>
            @if(list.isExact())<button class="${action.sends() ? null : "danger"}" name="do" value="${action.formName()}-all">${list.labelForAll(action)}</button>@endif
          @endfor
          <span class="soft small">${words.text(list.isExact() ? "console.first" : "console.inexact")}</span>
        </div>
      @endif
      <table>
        <thead><tr>@if(acts)<th scope="col"><span class="hide">${words.text("console.choose")}</span></th>@endif<th scope="col">${words.text("console.mail")}</th><th scope="col">${words.text("console.state")}</th><th scope="col" class="num opt">${words.text("console.tries")}</th><th scope="col" class="num opt">${words.text("console.last")}</th><th scope="col" class="num">${words.text("console.queued")}</th></tr></thead>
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
