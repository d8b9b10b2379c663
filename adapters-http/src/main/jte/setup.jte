@import dev.bookpost.http.studio.pages.settings.SaveWarnings
@import dev.bookpost.http.studio.pages.settings.SetupPages
@import dev.bookpost.http.studio.pages.settings.SetupPages.Step
@param SetupPages.View view
!{var form = view.savedStudio().refill(view.form());}
!{var page = form.page();}
!{var warnings = new SaveWarnings(form);}
@template.layout(page = page, title = view.text(""), script = "setup.js", content = @`
  <div class="stack loose narrow">
    <div class="stack tight">
      <p class="soft small">${page.text("setup.step", view.step().number, Step.values().length)}</p>
      <h1>${view.text("")}</h1>
      <p>${view.text(".text")}</p>
    </div>
    @template.problem(form = form)
    <form class="stack" id="setup" method="post">
      @if(view.step() == Step.EMAIL)
        <p><strong>${page.member().get().email().value()}</strong></p>
        @if(view.test() != null)
          <div class="panel stack ${view.testPassed() ? "ok" : "bad"}" role="status">
            <p>${page.advice(view.test())}</p>
            <pre>${view.test().result().reply().text()}</pre>
          </div>
        @endif
        <button class="${view.testPassed() ? "full" : "go full"}">${page.text("relay.test")}</button>
        <a class="${view.testPassed() ? "btn go full" : "btn full"}" href="${page.base()}/setup/done">${page.text("setup.finish")}</a>
      @else
        @if(view.step() == Step.STUDIO)@template.seen(form = form, saved = view.savedStudio())@endif
        @template.field(id = "name", label = view.text(".name"), value = form.typed("name"), autocomplete = "off",
            fault = form.fault("name"))
        @if(view.step() == Step.OPERATOR)
          @template.field(id = "email", label = page.text("email"), type = "email", value = form.typed("email"),
              autocomplete = "username", fault = form.fault("email"))
          @template.field(id = "password", label = page.text("password.new"), type = "password",
              autocomplete = "new-password", hint = page.text("password.hint"), fault = form.fault("password"))
        @elseif(view.step() == Step.STUDIO)
          @template.field(id = "address", label = page.text("setup.address"), value = form.typed("address"),
              autocomplete = "street-address", fault = form.fault("address"))
          @template.field(id = "phone", label = page.text("group.phone.optional"), type = "tel",
              value = form.typed("phone"), autocomplete = "tel", fault = form.fault("phone"))
          @template.zone(page = page, value = form.typed("timeZone"), hint = page.text("settings.zone"),
              fault = form.fault("timeZone"))
        @else
          <input type="hidden" name="key" value="${form.key()}">
          @template.setting(form = form, id = "capacity")
          @template.field(id = "lengths", label = page.text("setup.length"), type = "number", css = "short-in",
              value = form.typed("lengths"), autocomplete = "off", fault = form.fault("lengths"))
          @template.setting(form = form, id = "everyMinutes")
          <label class="check">
            <input type="checkbox" name="requiresPass" value="true" checked="${form.typed("requiresPass").equals("true")}">
            <span>${page.text("setting.requiresPass")}<br><span class="soft small">${page.text("setup.pass")}</span></span>
          </label>
          <h2>${page.text("timetable")}</h2>
          @template.hours(form = form)
        @endif
        <button class="go full">${page.text("setup.next")}</button>
      @endif
    </form>
    @if(!warnings.value().isEmpty())
      <div class="panel wait stack" role="alert" tabindex="-1" autofocus>
        <h2>${page.text("warning.title")}</h2>
        @for(var text : warnings.texts())<p>${text}</p>@endfor
        <div class="line"><button class="danger" form="setup" name="accepted" value="${warnings.value()}">${page.text("warning.accept")}</button></div>
      </div>
    @endif
  </div>
`)
