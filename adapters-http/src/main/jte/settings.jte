@import dev.bookpost.http.pages.SettingsPages.Settings
@import gg.jte.Content
@param Settings settings
@param Record shown
@param String title
@param Content head
@param Content list = null
@param String closures
@param Content above
@param Content below = null
!{var form = settings.form();}
!{var page = form.page();}
!{var outdated = form.fault("seen");}
!{Content saved = @`<p class="state ok" role="status">@template.icon(name = "ok")${page.text("settings.saved")}</p>`;}
!{Content fields = @`
  ${above}
  <section class="split" id="closures"><div class="stack tight"><h2>${page.text("setting.closures")}</h2><p class="soft small">${closures}</p></div>
    <div class="stack">
      @if("closures".equals(settings.saved()))${saved}@endif
      @if(!settings.closures().isEmpty())<ul class="rows">
        @for(var closed : settings.closures())
          !{var during = closed.during();}
          <li><div><strong>${settings.text(closed.closure())}</strong><p class="soft small">${closed.closure().reason()}</p>
            @if(closed.bookings() > 0)
              <p class="small"><span class="state wait">@template.icon(name = "alert")${page.text("settings.closures.booked", closed.bookings())}</span> <a href="${page.base()}/studio/bookings?${during.resourceId() == null ? "" : "resource=" + during.resourceId() + "&"}from=${during.from().toString()}&to=${during.to().toString()}">${page.text("settings.closures.look")}</a></p>
            @endif
            </div>@if(page.isForOperator())<button class="small-btn" name="remove" value="${closed.closure().from()}/${closed.closure().to()}">${page.text("settings.closures.remove")}</button>@endif</li>
        @endfor
      </ul>@endif
      @if(page.isForOperator())
        <div class="fields">
          @template.setting(form = form, id = "from", type = "date", css = "")
        @template.setting(form = form, id = "fromTime", type = "time", css = "")
          @template.setting(form = form, id = "to", type = "date", css = "")
        @template.setting(form = form, id = "toTime", type = "time", css = "")
      </div>
      <div class="fields">
          @template.setting(form = form, id = "reason", type = "text", css = "")
          <button>${page.text("settings.closures.add")}</button>
        </div>
      @endif
      @if(form.fault("closures") != null)
        <p class="err">${form.fault("closures")}</p>
      @endif
    </div></section>
  ${below}
`;}
@template.layout(page = page, title = title, script = "once.js", content = @`
  <div class="stack airy ruled">
    <div class="stack">
      ${head}
      @if("all".equals(settings.saved()))${saved}@endif
      @if(outdated != null)
        <p class="panel wait" role="alert">${outdated}</p>
      @elseif(!form.faults().isEmpty())
        <div class="panel bad line" role="alert"><p><strong>${page.text("settings.unsaved")}</strong> ${page.text("settings.correct", form.faults().size())}</p>
          @for(var field : form.invalidFields())
            !{var label = page.text("setting." + field);}
            <a href="#${field}">${field.startsWith("hours.") ? page.text("setting.hours", label) : label}</a>
          @endfor
        </div>
      @endif
      ${list}
    </div>
    @if(page.isForOperator())
      <form class="stack airy ruled" method="post" action="?">
        <button class="hide" tabindex="-1" aria-hidden="true">${page.text("settings.save")}</button><%-- what the Enter key presses; else it would remove a closure --%>
        <input type="hidden" name="seen" value="${form.typed("seen").isEmpty() || outdated != null ? String.valueOf(shown.hashCode()) : form.typed("seen")}" autocomplete="off">
        ${fields}
        <div class="line"><button class="go">${page.text("settings.save")}</button><a class="btn" href="${page.base()}/studio/resources">${page.text("settings.leave")}</a></div>
      </form>
    @else
      <fieldset class="stack airy ruled" disabled>${fields}</fieldset>
    @endif
  </div>
`)
