@import dev.bookpost.http.studio.pages.account.AccountPages.Account
@param Account account
!{var page = account.form().page();}
!{var member = account.member();}
!{var profile = account.savedProfile().refill(account.part("profile"));}
!{var email = account.part("email");}
!{var isRefused = email.fault("email") == null && account.refusedByMailbox();}
!{var password = account.part("password");}
!{var erase = account.part("erase");}
@template.layout(page = page, title = page.text("account"), script = "unsaved.js", content = @`
  <div class="stack airy ruled" data-draft="${member.id().toString()}">
    <div class="line"><h1>${page.text("account")}</h1><form class="end" method="post" action="${page.base()}/sign-out"><button>${page.text("sign-out")}</button></form></div>

    @template.part(account = account, name = "profile", fields = @`
      @template.seen(form = profile, saved = account.savedProfile())
      @template.field(id = "name", label = page.text("name"), value = profile.typedOr("name", member.name()), autocomplete = "name", fault = profile.fault("name"))
      @template.field(id = "phone", label = page.text("group.phone.optional"), type = "tel", value = profile.typedOr("phone", member.phone()), autocomplete = "tel", hint = page.text("account.phone.hint"), fault = profile.fault("phone"))
      @template.language(form = profile, value = member.locale())
      @template.zone(page = page, value = profile.typedOr("timeZone", member.zone().getId()), hint = page.text("account.zone.hint", page.times(page.studio().zone()).place()), fault = profile.fault("timeZone"))
    `)
    @template.part(account = account, name = "email", fields = @`
      @if(account.awaitsConfirmation())
        <div class="panel wait stack tight">
          <p>${page.text("account.email.pending")}<br><strong>${account.addressToConfirm()}</strong></p>
          @if(!member.emailConfirmed())<p><a href="${page.base()}/new-link">${page.text("unconfirmed.again")}</a></p>@endif
        </div>
      @endif
      @template.field(id = "email", label = page.text("email"), type = "email", value = email.typedOr("email", member.email().value()), autocomplete = "email", fault = isRefused ? page.text("account.email.refused") : email.fault("email"))
      @template.field(id = "email-password", name = "password", label = page.text("password.now"), type = "password", autocomplete = "current-password", fault = email.fault("password"))
    `)
    @template.part(account = account, name = "reminders", fields = @`
      @template.seen(form = account.part("reminders"), saved = account.savedReminders())
      <label class="check"><input type="checkbox" name="reminders" value="true" checked="${member.reminders()}">${page.text("account.reminders.wanted")}</label>
    `)
    @template.part(account = account, name = "password", fields = @`
      @template.field(id = "password", label = page.text("password.now"), type = "password", autocomplete = "current-password", fault = password.fault("password"))
      @template.field(id = "newPassword", label = page.text("account.password.new"), type = "password", autocomplete = "new-password", hint = page.text("password.hint"), fault = password.fault("newPassword"))
      @if(!account.apiTokens().isEmpty())
        <p>${page.text("tokens.survive", String.join(", ", account.apiTokens()))} <a href="${page.base()}/studio/api">${page.text("tokens.review")}</a></p>
      @endif
    `)
    @if(account.logins().size() > 1 || account.done().equals("logins"))
      @template.part(account = account, name = "logins", fields = @`
        <ul class="rows">
          @for(var login : account.logins())
            <li><div><strong>${account.device(login)}</strong><p class="soft small">${login.here() ? page.text("account.logins.here") : page.text("account.logins.since", page.times(member.zone()).moment(login.since(), page.now()))}</p></div></li>
          @endfor
        </ul>
      `)
    @endif
    @template.part(account = account, name = "erase", css = "danger", fields = @`
      <p>${page.text("account.ahead", account.ahead())}</p>
      @if(account.unusedVisits() > 0)<p class="state wait">@template.icon(name = "alert")${page.text("account.visits", account.unusedVisits())}</p>@endif
      @if(!account.apiTokens().isEmpty())<p class="state wait">@template.icon(name = "alert")${page.text("tokens.end", String.join(", ", account.apiTokens()))}</p>@endif
      @template.field(id = "erase-password", name = "password", label = page.text("password.now"), type = "password", autocomplete = "current-password", fault = erase.fault("password"))
    `)
  </div>
`)
