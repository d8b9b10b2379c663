@import dev.bookpost.application.booking.ResourceForm
@import dev.bookpost.domain.text.Texts
@import dev.bookpost.http.pages.SettingsPages.Settings
@import java.util.List
@param Settings settings
!{var form = settings.form();}
!{var page = form.page();}
!{var resource = settings.resources().getFirst();}
!{var isNew = resource.id() == null;}
!{var title = isNew ? page.text("settings.new") : page.text(resource.name());}
@template.settings(settings = settings, shown = ResourceForm.of(resource), title = title, closures = page.text("settings.closures"), head = @`
  <a class="back" href="${page.base()}/studio/resources">@template.icon(name = "left")${page.text("nav.resources")}</a>
  <div class="line"><h1>${title}</h1>@if(!isNew)<a class="end" href="${page.base()}/resources/${resource.id().toString()}">${page.text("settings.member")}</a>@endif</div>
  @if(!settings.stranded().isEmpty())
    <div class="panel wait stack tight" role="status">
      <strong>${page.text("settings.stranded", settings.stranded().size())}</strong>
      @for(var visit : settings.stranded())
        !{var when = page.times(resource.rules().zone()).dayAndSpan(visit.booking().slot());}
        <a href="${page.base()}/bookings/${visit.booking().id().toString()}">${page.join(when, visit.member().name())}</a>
      @endfor
    </div>
  @endif
`, above = @`
  @if(isNew)
    <input type="hidden" name="key" value="${form.key()}" autocomplete="off">
  @endif
  <section class="split"><div class="stack tight"><h2>${page.text("settings.name")}</h2><p class="soft small">${page.text("settings.name.text")}</p></div>
    <div class="stack mid">
      @template.translated(form = form, id = "name", name = "names")
      @template.translated(form = form, id = "section", list = "sections")
      @for(var locale : Texts.LANGUAGES)
        <datalist id="sections.${locale.getLanguage()}">
          @for(var section : settings.sections(locale))
            <option>${section}</option>
          @endfor
        </datalist>
      @endfor
      @template.translated(form = form, id = "locations")
      @template.translated(form = form, id = "descriptions", large = true)
    </div></section>
  <section class="split"><div class="stack tight"><h2>${page.text("settings.hours")}</h2><p class="soft small">${page.text("settings.hours.text", page.times(resource.rules().zone()).place())}</p></div>
    <div class="stack mid">
      @template.hours(form = form)
      @template.zone(page = page, value = form.typed("timeZone"), hint = page.text("settings.zone"), fault = form.fault("timeZone"))
    </div></section>
`, below = @`
  <section class="split"><div class="stack tight"><h2>${page.text("setting.lengths")}</h2><p class="soft small">${page.text("settings.lengths")}</p></div>
    <div class="stack mid"><fieldset class="line" id="lengths"><legend class="hide">${page.text("setting.lengths")}</legend>
        @for(var minutes : settings.lengths())
          <label class="check"><input type="checkbox" name="lengths" value="${minutes}" checked="${settings.isChosen(minutes)}">${page.text("minutes", minutes)}</label>
        @endfor
      </fieldset>
      @template.field(id = "length", name = "lengths", label = page.text("settings.lengths.other"), css = "short-in", autocomplete = "off", hint = page.text("settings.lengths.hint"), fault = form.fault("lengths"))
      @template.setting(form = form, id = "everyMinutes")
      @template.setting(form = form, id = "breakMinutes")
      @template.setting(form = form, id = "capacity")
    </div></section>
  <section class="split"><div class="stack tight"><h2>${page.text("settings.notice")}</h2><p class="soft small">${page.text("settings.notice.text")}</p></div>
    <div class="stack mid">
      @template.setting(form = form, id = "noticeHours")
      @template.setting(form = form, id = "horizonDays")
      @template.setting(form = form, id = "maxPerMember")
      @template.setting(form = form, id = "freeCancelHours")
      @template.setting(form = form, id = "reminderLead", type = "text")
    </div></section>
  <section class="split">
    <div class="stack tight"><h2>${page.text("settings.needs")}</h2><p class="soft small">${page.text("settings.needs.text")}</p></div>
    <div class="stack mid">
      @template.suggested(form = form, id = "teacher", options = settings.known(needs -> needs.teacher()))
      @template.suggested(form = form, id = "room", options = settings.known(needs -> needs.room()))
      <label class="check">
        <input type="checkbox" name="requiresPass" value="true" checked="${form.typed("requiresPass").equals("true")}">
        ${page.text("setting.requiresPass")}
      </label>
    </div>
  </section>
  <section class="split"><h2>${page.text("setting.approval")}</h2>
    <div class="stack mid"><fieldset class="stack" id="approval"><legend class="hide">${page.text("setting.approval")}</legend>
        @for(var approval : List.of("automatic", "manual"))
          <label class="check"><input type="radio" name="approval" value="${approval}" checked="${approval.equals(form.typed("approval"))}"><span>${page.text("setting.approval." + approval)}<br><span class="soft small">${page.text("setting.approval." + approval + ".text")}</span></span></label>
        @endfor
        @if(form.fault("approval") != null)<p class="err">${form.fault("approval")}</p>@endif
      </fieldset>
      @template.setting(form = form, id = "holdTime", type = "text")
    </div></section>
  @if(!isNew)
    <section class="split"><h2>${page.text("settings.archive")}</h2>
      <label class="check"><input type="checkbox" name="archived" value="true" checked="${form.typed("archived").equals("true")}"><span>${page.text("setting.archived")}<br><span class="soft small">${page.text("setting.archived.text")}</span></span></label></section>
  @endif
`)
