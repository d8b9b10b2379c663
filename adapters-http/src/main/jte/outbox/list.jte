@import dev.bookpost.application.outbox.internal.Operations.Tab
@import dev.bookpost.http.outbox.internal.ListPage
@param ListPage list
!{var visit = list.visit();}
!{var words = visit.words();}
!{var fields = list.search().fields();}
!{var acts = list.offersActions();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "/mails")
  <h1 class="hide">${words.text("console.mails")}</h1>
  @if(list.done() != null)
    <p class="panel ok" role="status">${list.done()}</p>
  @endif
  <form class="fields" method="get" role="search">
    <input type="hidden" name="state" value="${list.tab().name()}">
    <div class="field"><label for="q">${words.text("console.search")}</label><input id="q" name="q" type="search" maxlength="254" value="${fields.get("q")}" placeholder="${words.text("console.search.hint")}"></div>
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
    <div class="field"><label for="since">${words.text("console.since")}</label><input id="since" name="since" type="date" value="${fields.get("since")}"></div>
    <button>${words.text("console.search")}</button>
  </form>
  <nav class="seg" aria-label="${words.text("console.state")}">
    @for(var tab : Tab.values())
      <a href="${list.search().query(tab, "")}" aria-current="${tab == list.tab()}">${words.text("group." + tab)}&nbsp;<span class="soft small">${words.number(list.counts().get(tab))}</span></a>
    @endfor
  </nav>
  @if(list.rows().isEmpty())
    <div class="empty"><p class="soft">${words.text("console.none")}</p></div>
  @else
    <form class="stack" method="post" action="${visit.link("/check")}">@template.outbox.hidden(visit = visit)
      @for(var field : fields.entrySet())
        <input type="hidden" name="${field.getKey()}" value="${field.getValue()}">
      @endfor
      <table>
        <thead><tr>@if(acts)<th scope="col"><span class="hide">${words.text("console.choose")}</span></th>@endif<th scope="col">${words.text("console.mail")}</th><th scope="col">${words.text("console.state")}</th><th scope="col" class="num opt">${words.text("console.tries")}</th><th scope="col" class="num">${words.text("console.last")}</th></tr></thead>
        <tbody>
          @for(var email : list.rows())
            !{var mail = email.mail();}
            !{var name = list.names().get(mail.recipient());}
            <tr>@if(acts)<td class="tick"><input type="checkbox" name="id" value="${mail.id().toString()}" aria-label="${words.text("console.choose.one", mail.recipient())}"></td>@endif<td>@template.outbox.recipient(visit = visit, mail = mail, name = name)</td><td>@template.outbox.state(words = words, email = email)</td><td class="num opt">${mail.log().size()}</td><td class="num">${mail.log().isEmpty() ? "" : words.recent(mail.log().getLast().at())}</td></tr>
          @endfor
      </tbody></table>
      @if(acts)
        <div class="line"><button name="do" value="requeue">${words.text("console.requeue")}</button><button name="do" value="requeue-all">${words.text("console.requeue.these", words.number(list.counts().get(Tab.DEAD)))}</button><button class="danger" name="do" value="discard">${words.text("console.discard")}</button><button class="danger" name="do" value="discard-all">${words.text("console.discard.these", words.number(list.counts().get(Tab.DEAD)))}</button><span class="soft small">${words.text("console.first")}</span></div>
      @endif
      @if(list.next() != null)
        <p><a href="${list.search().query(list.tab(), list.next())}">${words.text("console.older")}</a></p>
      @endif
    </form>
  @endif
</div>
