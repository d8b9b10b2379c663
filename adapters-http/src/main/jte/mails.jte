@import dev.bookpost.application.desk.Mails.Group
@import dev.bookpost.http.pages.MailListPages
@import dev.bookpost.http.pages.MailListPages.MailList
@param MailList list
!{var page = list.page();}
!{var base = page.base();}
!{var fields = list.fields();}
!{var found = list.found();}
!{var times = page.times(page.studio().zone());}
!{var acts = page.isForOperator() && list.group() == Group.DEAD && !found.mails().items().isEmpty();}
@template.layout(page = page, title = page.text("console.mails"), content = @`
  <div class="stack loose">
    @template.consolenav(page = page, overview = false)
    <h1 class="hide">${page.text("console.mails")}</h1>
    @if(list.done() != null)
      <p class="panel ok" role="status">${list.done()}</p>
    @endif
    <form class="fields" method="get" role="search">
      <input type="hidden" name="state" value="${list.group().name()}">
      <div class="field"><label for="q">${page.text("console.search")}</label><input id="q" name="q" type="search" maxlength="200" value="${fields.get("q")}" placeholder="${page.text("console.search.hint")}"></div>
      <div class="field"><label for="kind">${page.text("console.kind")}</label><select id="kind" name="kind"><option value="">${page.text("console.kinds")}</option>
        @for(var kind : MailListPages.KINDS)
          <option value="${kind}" selected="${kind.equals(fields.get("kind"))}">${page.text(kind + ".title")}</option>
        @endfor
      </select></div>
      <div class="field"><label for="since">${page.text("console.since")}</label><input id="since" name="since" type="date" value="${fields.get("since")}"></div>
      <button>${page.text("console.search")}</button>
    </form>
    <nav class="seg" aria-label="${page.text("console.state")}">
      @for(var group : Group.values())
        <a href="${list.link(group, "")}" aria-current="${group == list.group()}">${page.text("group." + group)}&nbsp;<span class="soft small">${page.number(found.counts().get(group))}</span></a>
      @endfor
    </nav>
    @if(found.mails().items().isEmpty())
      <div class="empty"><p class="soft">${page.text("console.none")}</p></div>
    @else
      <form class="stack" method="post" action="${base}/console/check">
        @for(var field : fields.entrySet())
          <input type="hidden" name="${field.getKey()}" value="${field.getValue()}">
        @endfor
        <table>
          <thead><tr>@if(acts)<th scope="col"><span class="hide">${page.text("console.choose")}</span></th>@endif<th scope="col">${page.text("console.mail")}</th><th scope="col">${page.text("console.state")}</th><th scope="col" class="num opt">${page.text("console.tries")}</th><th scope="col" class="num">${page.text("console.last")}</th></tr></thead>
          <tbody>
            @for(var entry : list.rows())
              !{var mail = entry.mail();}
              !{var name = found.names().get(mail.recipient());}
              <tr>@if(acts)<td class="tick"><input type="checkbox" name="id" value="${mail.id().toString()}" aria-label="${page.text("console.choose.one", mail.recipient())}"></td>@endif<td>@template.mailto(page = page, mail = mail, name = name)</td><td>@template.mailstate(page = page, entry = entry)</td><td class="num opt">${mail.log().size()}</td><td class="num">${mail.log().isEmpty() ? "" : times.recent(mail.log().getLast().at(), page.now())}</td></tr>
            @endfor
        </tbody></table>
        @if(acts)
          <div class="line"><button name="do" value="requeue">${page.text("console.requeue")}</button><button name="do" value="requeue-all">${page.text("console.requeue.these", page.number(found.counts().get(Group.DEAD)))}</button><button class="danger" name="do" value="discard">${page.text("console.discard")}</button><button class="danger" name="do" value="discard-all">${page.text("console.discard.these", page.number(found.counts().get(Group.DEAD)))}</button><span class="soft small">${page.text("console.first")}</span></div>
        @endif
        @if(found.mails().next() != null)
          <p><a href="${list.link(list.group(), found.mails().next())}">${page.text("console.older")}</a></p>
        @endif
      </form>
    @endif
  </div>
`)
