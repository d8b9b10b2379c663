@import dev.bookpost.domain.studio.apitoken.ApiToken
@import dev.bookpost.http.studio.pages.settings.ApiAccessPage
@import java.util.UUID
@param ApiAccessPage.View view
!{var form = view.form();}
!{var page = form.page();}
@template.screen(form = form, title = page.text("api"), actions = @`<a class="btn" href="${page.base()}/docs">${page.text("api.reference")}</a>`, content = @`
  @if(!view.secret().isEmpty())
    <div class="panel ok">
      <div class="field">
        <label for="secret">${page.text("tokens.copy")}</label>
        <input id="secret" value="${view.secret()}" readonly>
      </div>
    </div>
  @endif
  <div class="pair">
    <div class="stack loose">
      <section class="stack">
        <h2>${page.text("tokens")}</h2>
        <p>${page.text("tokens.text")}</p>
        @if(view.tokens().isEmpty())
          <p class="soft">${page.text("tokens.none")}</p>
        @else
          <ul class="rows">
            @for(var token : view.tokens())
              <li>
                <div>
                  <strong>${token.name()}</strong>
                  <p class="soft small">${page.join(page.text("role." + token.role()), token.owner().emailText())}</p>
                  <p class="soft small">${view.usage(token)}</p>
                </div>
                <form method="post" action="?">
                  <button class="small-btn danger" name="revoke" value="${token.id().toString()}" aria-label="${page.text("tokens.revoke.named", token.name())}">${page.text("tokens.revoke")}</button>
                </form>
              </li>
            @endfor
          </ul>
        @endif
      </section>
      <section class="stack">
        <h2>${page.text("webhook")}</h2>
        @if(view.webhook().isEmpty())
          <p class="soft">${page.text("webhook.none")}</p>
        @else
          !{var state = view.webhook().get().state();}
          @if(state.lastAttempt() == null)
            <p class="state off">@template.icon(name = "clock")${page.text("webhook.untried")}</p>
          @else
            @if(state.failures() == 0)
              <p class="state ok">@template.icon(name = "ok")${page.text("webhook.working")}</p>
            @else
              <p class="state bad">@template.icon(name = "alert")${page.text("webhook.failing")}</p>
            @endif
            <p>${page.text("webhook.last", state.lastAttempt().result().describe(page.texts()), view.time(state.lastAttempt().at()))}</p>
          @endif
          <p>${page.text("webhook.backlog", view.webhook().get().backlog())}</p>
          @if(state.nextAttemptAt() != null)
            <p>${page.text("webhook.next", view.time(state.nextAttemptAt()))}</p>
            <form method="post" action="?"><button name="retry" value="1">${page.text("webhook.retry")}</button></form>
          @endif
        @endif
      </section>
    </div>
    <form class="panel stack" method="post" action="?">
      <h2>${page.text("tokens.new")}</h2>
      <input type="hidden" name="key" value="${UUID.randomUUID().toString()}">
      @template.input(form = form, id = "name", label = page.text("name"), hint = page.text("tokens.name.hint"))
      <fieldset class="stack">
        <legend>${page.text("role")}</legend>
        @for(var role : ApiToken.ROLES)
          <label class="check">
            <input type="radio" name="role" value="${role}" required checked="${role.name().equals(form.typedOr("role", "FRONT_DESK"))}">
            <span>${page.text("role." + role)}<br><span class="soft small">${page.text("tokens.role." + role)}</span></span>
          </label>
        @endfor
        @if(form.fault("role") != null)<p class="err">${form.fault("role")}</p>@endif
      </fieldset>
      @template.input(form = form, id = "expiresAt", type = "date", label = page.text("tokens.expiry"), hint = page.text("tokens.expiry.hint"))
      @template.field(id = "password", label = page.text("password.now"), type = "password", autocomplete = "current-password", fault = form.fault("password"))
      <div><button class="go">${page.text("tokens.create")}</button></div>
    </form>
  </div>
`)
