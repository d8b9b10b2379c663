@import dev.bookpost.http.studio.pages.settings.SaveWarnings
@import dev.bookpost.http.studio.pages.settings.SettingsPages.Settings
@import gg.jte.Content
@param Settings settings
@param String title
@param Content head
@param Content list = null
@param String closures
@param Content above
@param Content below = null
!{var form = settings.form();}
!{var page = form.page();}
!{var warnings = new SaveWarnings(form);}
!{Content saved = @`<p class="state ok" role="status">@template.icon(name = "ok")${page.text("settings.saved")}</p>`;}
!{Content fields = @`
  <div class="pair">
    <div class="stack loose">${above}</div>
    <div class="stack loose">
      @template.closures(settings = settings, text = closures, saved = saved)
      ${below}
    </div>
  </div>
`;}
@template.layout(page = page, title = title, script = "once.js", content = @`
  <div class="stack loose">
    <div class="stack">
      ${head}
      @if("all".equals(settings.saved()))${saved}@endif
      @if(!warnings.value().isEmpty())
        <div class="panel wait stack" role="alert">
          <h2>${page.text("warning.title")}</h2>
          @for(var text : warnings.texts())<p>${text}</p>@endfor
          @if(form.has("remove"))<input type="hidden" form="settings" name="remove" value="${form.typed("remove")}">@endif
          <div class="line"><button class="danger" form="settings" name="accepted" value="${warnings.value()}">${page.text("warning.accept")}</button><a href="?">${page.text("settings.leave")}</a></div>
        </div>
      @elseif(!form.faults().isEmpty() && !settings.values().isOutdated(form))
        <div class="panel bad line" role="alert"><p><strong>${page.text("settings.unsaved")}</strong> ${page.text("settings.correct", form.faults().size())}</p>
          @for(var field : form.invalidFields())
            !{var label = page.text("setting." + field);}
            <a href="#${field}">${field.startsWith("hours.") ? page.text(settings.resources().getFirst().isClass() ? "setting.timetable" : "setting.hours", label) : label}</a>
          @endfor
        </div>
      @endif
      ${list}
    </div>
    @if(page.isForOperator())
      <form class="stack loose" method="post" action="?" id="settings">
        <button class="hide" tabindex="-1" aria-hidden="true">${page.text("settings.save")}</button><%-- what the Enter key presses; else it would remove a closure --%>
        @template.seen(form = form, saved = settings.values())
        ${fields}
        <div class="line"><button class="go">${page.text("settings.save")}</button><a class="btn" href="${page.base()}/studio/resources">${page.text("settings.leave")}</a></div>
      </form>
    @else
      <fieldset disabled>${fields}</fieldset>
    @endif
  </div>
`)
