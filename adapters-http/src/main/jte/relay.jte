@import dev.bookpost.domain.outbox.RelayCheck.Finding
@import dev.bookpost.http.pages.ConsolePages.Relay
@param Relay relay
!{var page = relay.page();}
!{var works = relay.result().finding() == Finding.WORKS;}
!{var found = page.text("relay." + relay.result().finding(), page.text("relay"));}
!{var sentences = found.split("(?<=[.]) ", 2);}
@template.layout(page = page, title = sentences[0], content = @`
  <div class="stack loose">
    @template.consolenav(page = page, overview = true)
    <div class="${works ? "panel ok stack" : "panel bad stack"}"><p class="state">@template.icon(name = works ? "ok" : "alert")${page.text("relay.tested")}</p>
      <h1>${sentences[0]}</h1>
      @if(sentences.length > 1)<p>${sentences[1]}</p>@endif
      <pre>${relay.result().reply().text()}</pre>
      <form class="line" method="post"><button class="go">${page.text("relay.again")}</button><a class="btn" href="${page.base()}/console">${page.text("console.overview")}</a></form>
    </div>
  </div>
`)
