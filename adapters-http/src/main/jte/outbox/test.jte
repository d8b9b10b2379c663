@import dev.bookpost.http.outbox.console.diagnostics.TestPage
@param TestPage test
!{var visit = test.visit();}
!{var words = visit.words();}
!{var checks = test.checks();}
<div class="stack loose">
  @template.outbox.nav(visit = visit, current = "")
  @for(int i = 0; i < checks.size(); i++)
    !{var check = checks.get(i);}
    !{var sentences = test.sentences(check);}
    <div class="${check.works() ? "panel ok stack" : "panel bad stack"}"><p class="state">@template.outbox.icon(name = check.works() ? "ok" : "alert")${words.text(i == 0 ? "relay.tested" : "relay.tested.fallback")}</p>
      @if(i == 0)<h1>${sentences.get(0)}</h1>@else<h2>${sentences.get(0)}</h2>@endif
      @if(sentences.size() > 1)<p>${sentences.get(1)}</p>@endif
      <pre>${check.result().reply().text()}</pre>
    </div>
  @endfor
  @if(checks.isEmpty())
    <h1>${words.text("relay.test")}</h1>
  @endif
  <form class="stack" method="post">@template.outbox.hidden(visit = visit)
    @for(var field : test.fields().entrySet())
      <div class="field mid"><label for="${field.getKey()}">${words.text("relay.field." + field.getKey())}</label>@template.outbox.input(visit = visit, name = field.getKey(), type = "email", maxLength = 254, value = field.getValue(), isRequired = true)</div>
    @endfor
    <p class="line"><button class="go">${words.text(checks.isEmpty() ? "relay.send" : "relay.again")}</button><a class="btn" href="${visit.home()}">${words.text("console.overview")}</a></p>
  </form>
</div>
