@import dev.bookpost.http.pages.MailListPages.Check
@param Check check
!{var page = check.page();}
!{var preview = check.preview();}
!{var times = page.times(page.studio().zone());}
!{var key = check.discards() ? "check.discard" : "check.requeue";}
@template.layout(page = page, title = page.text(key, check.count().total()), content = @`
  <div class="stack loose">
    @template.consolenav(page = page, overview = false)
    <div class="panel stack">
      <h1>${page.text(key, check.count().total())}</h1>
      @if(preview.dead().isEmpty())
        <p>${page.text("check.none")}</p>
      @endif
      @if(check.leavesOutNearMatches())
      <p>${page.text("check.exact")}</p>
    @endif
    @for(var number : check.numbers().entrySet())
        <p>${page.text(number.getKey().isEmpty() ? key + ".will" : "objection." + number.getKey().get() + ".many", number.getValue())}</p>
      @endfor
      <form class="line" method="post" action="${page.base()}/console/mails">
        @for(var field : check.fields().entrySet())
          @for(var value : field.getValue())
            <input type="hidden" name="${field.getKey()}" value="${value}">
          @endfor
        @endfor
        <input type="hidden" name="before" value="${preview.at().toString()}">
        @if(check.willBeDone() > 0 && page.isForOperator())
          <button class="${check.discards() ? "danger" : "go"}">${page.text(key + ".button", check.willBeDone())}</button>
        @endif
        <a class="btn" href="${page.base()}/console/mails?state=DEAD">${page.text("check.back")}</a>
      </form>
    </div>
    <table>
      <thead><tr><th scope="col">${page.text("console.mail")}</th><th scope="col">${page.text("check.happens")}</th><th scope="col" class="num">${page.text("console.last")}</th></tr></thead>
      <tbody>
        @for(int i = 0; i < preview.first().size(); i++)
          !{var mail = preview.first().get(i);}
          !{var objection = check.objection(preview.dead().get(i));}
          <tr><td>@template.mailto(page = page, mail = mail, name = preview.names().get(mail.recipient()))</td><td><span class="state ${objection.isEmpty() ? "ok" : "off"}">@template.icon(name = objection.isEmpty() ? "ok" : "x")${page.text(objection.isEmpty() ? key + ".one" : "objection." + objection.get())}</span></td><td class="num">${times.recent(mail.log().isEmpty() ? mail.enqueuedAt() : mail.log().getLast().at(), page.now())}</td></tr>
        @endfor
    </tbody></table>
    @if(check.count().total() > preview.first().size())
      <p class="soft">${page.text("check.more", check.count().total() - preview.first().size())}</p>
    @endif
  </div>
`)
