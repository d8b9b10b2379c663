@import dev.bookpost.http.pages.ConsolePages.Relay
@param Relay relay
!{var page = relay.page();}
!{var checks = relay.checks();}
@template.layout(page = page, title = page.text("relay.tested"), content = @`
  <div class="stack loose">
    @template.consolenav(page = page, overview = true)
    @for(int i = 0; i < checks.size(); i++)
      !{var check = checks.get(i);}
      !{var sentences = page.advice(check).split("(?<=[.]) ", 2);}
      <div class="${check.works() ? "panel ok stack" : "panel bad stack"}"><p class="state">@template.icon(name = check.works() ? "ok" : "alert")${page.text(i == 0 ? "relay.tested" : "relay.tested.fallback")}</p>
        @if(i == 0)<h1>${sentences[0]}</h1>@else<h2>${sentences[0]}</h2>@endif
        @if(sentences.length > 1)<p>${sentences[1]}</p>@endif
        <pre>${check.result().reply().text()}</pre>
      </div>
    @endfor
    <form class="line" method="post"><button class="go">${page.text("relay.again")}</button><a class="btn" href="${page.base()}/console">${page.text("console.overview")}</a></form>
  </div>
`)
