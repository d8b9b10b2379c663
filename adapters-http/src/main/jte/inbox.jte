@import dev.bookpost.http.studio.pages.demo.InboxPages.Fault
@import dev.bookpost.http.studio.pages.demo.InboxPages.Mails
@param Mails inbox
!{var page = inbox.page();}
!{var base = page.base();}
!{var times = page.times(page.studio().zone());}
!{var shown = inbox.shown();}
@template.layout(page = page, title = page.text("inbox.title"), live = true, content = @`
  <div class="stack loose">
    <div class="line"><h1>${page.text("inbox.title")}</h1>
      <details class="end"><summary class="btn">${page.text("inbox.pretend")}</summary>
        <form class="panel fields" method="post" action="${base}/inbox">
          <div class="field"><label for="fault">${page.text("inbox.fault")}</label><select id="fault" name="fault">
            @for(var fault : Fault.values())
              <option value="${fault.name()}" selected="${fault == inbox.fault()}">${page.text("inbox." + fault)}</option>
            @endfor
          </select></div>
          <div class="field"><label for="address">${page.text("inbox.address")}</label><input id="address" name="address" type="email" value="${shown == null ? "" : shown.recipient()}"></div>
          <button class="go">${page.text("inbox.do")}</button>
        </form></details></div>
    <div class="stack loose" id="received" hx-get="${base}/inbox?seen=${Mails.versionOf(inbox.mails(), inbox.fault())}" hx-trigger="every 1s" hx-select="#received" hx-select-oob="${shown == null ? "#address" : null}" hx-swap="outerHTML">
    @if(inbox.fault() == Fault.NONE)
      <p class="soft">${page.text("inbox.about")}</p>
    @else
      <form class="panel bad stack" method="post" action="${base}/inbox" role="alert">
        <p><strong>${page.text("failure." + inbox.fault())}</strong><br>${page.text("failure." + inbox.fault() + ".text")}</p>
        <p class="line"><span>${page.text("failure.how")} <a id="console" href="${base}/console">${page.text("demo.console")}</a></span><button class="small-btn end" id="stop" name="fault" value="NONE">${page.text("inbox.end")}</button></p>
      </form>
    @endif
    @if(shown == null)
      <div class="empty"><p class="soft">${page.text("inbox.none")}</p></div>
    @else
      <div class="inbox">
        <nav aria-label="${page.text("inbox.title")}"><ul class="menu" id="mails">
          @for(var mail : inbox.mails())
            <li><a id="mail-${mail.number()}" href="?mail=${mail.number()}#mail" hx-get="?mail=${mail.number()}" hx-select="#mail" hx-target="#mail" hx-swap="outerHTML show:top" aria-current="${mail == shown}"><strong>${mail.subject()}</strong><br><span class="soft small">${mail.recipient()}, ${times.recent(mail.at(), page.now())}</span></a></li>
          @endfor
        </ul></nav>
        <section class="stack" id="mail">
          !{var link = base + "/inbox/" + shown.number();}
          <div class="line small"><strong>${shown.subject()}</strong><a class="end" href="${link}/text">${page.text("inbox.text")}</a><a href="${link}/source">${page.text("inbox.source")}</a>@if(shown.calendar() != null)<a href="${link}/calendar">${page.text("inbox.calendar")}</a>@endif</div>
          @if(shown.html() == null)
            <pre>${shown.text()}</pre>
          @else
            <iframe class="mail" src="${link}" title="${shown.subject()}" sandbox="allow-popups allow-top-navigation-by-user-activation"></iframe>
          @endif
        </section>
      </div>
    @endif
    </div>
  </div>
`)
