@import dev.bookpost.domain.studio.text.Texts
@import dev.bookpost.http.studio.pages.ResourceDays
@import dev.bookpost.http.studio.pages.settings.SettingsPages.Settings
@import java.util.List
@param Settings settings
!{var form = settings.form();}
!{var page = form.page();}
!{var resource = settings.resources().getFirst();}
!{var isNew = resource.id() == null;}
!{var title = isNew ? page.text("settings.new") : page.text(resource.name());}
@template.settings(settings = settings, title = title, closures = page.text("settings.closures"), head = @`
  <a class="back" href="${page.base()}/studio/resources">@template.icon(name = "left")${page.text("nav.resources")}</a>
  <div class="line"><h1>${title}</h1>@if(!isNew)<a class="end" href="${page.base()}/resources/${resource.id().toString()}">${page.text("settings.member")}</a>@endif</div>
  @if(!isNew)
    <p class="narrow-only"><a href="#closures">${page.text("settings.closures.count", settings.closures().size() + settings.studioClosures().size())}</a></p>
  @endif
`, list = @`
  !{var obstacle = new ResourceDays(page, resource).obstacle();}
  @if(!obstacle.isEmpty() && form.faults().isEmpty())<p class="panel wait">${obstacle}</p>@endif
  @template.leftbehind(page = page, resource = resource, left = settings.leftBehind())
  @for(var offer : settings.passOffers())
    @if(offer.passes() > 0)
      <form class="panel stack" method="post" action="${page.base()}/studio/resources/${resource.id().toString()}/passes">
        <p>${page.text("settings.passes", offer.passes(), new ResourceDays(page, offer.earlier()).nameWithDays())}</p>
        <div><button name="from" value="${offer.earlier().id().toString()}">${page.text("settings.passes.button")}</button></div>
      </form>
    @endif
    @if(!offer.endingEarly().isEmpty())
      !{var times = page.times(resource.rules().zone());}
      <div class="panel wait stack tight">
        <p>${page.text("settings.passes.early", offer.endingEarly().size(), page.withYear(times.day(offer.start().atStartOfDay(times.zone()).toInstant()), offer.start()))}</p>
        <ul class="line">
          @for(var holder : offer.endingEarly())<li><a href="${page.link(holder)}">${page.name(holder)}</a></li>@endfor
        </ul>
      </div>
    @endif
  @endfor
`, above = @`
  @if(isNew)
    <input type="hidden" name="key" value="${form.key()}" autocomplete="off">
  @endif
  <section class="stack">
    <h2>${page.text("settings.basics")}</h2>
    <div class="fields">@template.translated(form = form, id = "name", name = "names")</div>
    <div class="fields two">
      @template.suggested(form = form, id = "teacher", options = settings.known(needs -> needs.teacher()))
      @template.suggested(form = form, id = "room", options = settings.known(needs -> needs.room()))
    </div>
    <p class="hint">${page.text("settings.needs.text")}</p>
    <div class="fields two">
      @template.setting(form = form, id = "capacity", css = "")
      @template.field(id = "lengths", label = page.text("settings.lengths"), value = settings.lengths(), autocomplete = "off",
          hint = page.text("settings.lengths.hint"), fault = form.fault("lengths"))
    </div>
    <label class="check">
      <input type="checkbox" name="requiresPass" value="true" checked="${form.typed("requiresPass").equals("true")}">
      ${page.text("setting.requiresPass")}
    </label>
  </section>
  <section class="stack tight">
    <h2>${settings.hoursTitle()}</h2>
    <p class="soft small">${page.text("settings.hours.text", page.times(resource.rules().zone()).place())}</p>
    @template.hours(form = form)
  </section>
  <section class="stack">
    <div class="stack tight"><h2>${page.text("settings.days")}</h2><p class="soft small">${page.text("settings.days.text")}</p></div>
    <div class="fields two">
      @template.input(form = form, id = "firstDay", label = page.text("setting.firstDay"), type = ResourceDays.inputType(form, "firstDay"))
      @template.input(form = form, id = "lastDay", label = page.text("setting.lastDay"), type = ResourceDays.inputType(form, "lastDay"))
    </div>
    <div class="stack tight">
      <label class="check">
        <input type="checkbox" id="course" aria-describedby="course-hint" aria-invalid="${form.fault("course") == null ? null : "true"}" name="course" value="true" checked="${form.typed("course").equals("true")}">
        ${page.text("setting.course")}
      </label>
      <p class="${form.fault("course") == null ? "hint" : "err"}" id="course-hint">${form.fault("course") == null ? page.text("setting.course.hint") : form.fault("course")}</p>
    </div>
  </section>
`, below = @`
  <div>
    @template.fold(form = form, title = page.text("settings.texts"), hint = page.text("settings.texts.text"), content = @`
      <div class="fields">@template.translated(form = form, id = "section", list = "sections")</div>
      @for(var locale : Texts.LANGUAGES)
        <datalist id="sections.${locale.getLanguage()}">
          @for(var section : settings.sections(locale))
            <option>${section}</option>
          @endfor
        </datalist>
      @endfor
      <div class="fields">@template.translated(form = form, id = "locations")</div>
      @template.translated(form = form, id = "descriptions", large = true)
      <p class="hint">${page.text("settings.descriptions.hint")}</p>
    `)
    @template.fold(form = form, title = page.text("settings.starts"), hint = page.text("settings.starts.text"), content = @`
      @template.setting(form = form, id = "everyMinutes")
      @template.setting(form = form, id = "breakMinutes")
      @template.zone(page = page, value = form.typed("timeZone"), hint = page.text("settings.zone"), fault = form.fault("timeZone"))
    `)
    @template.fold(form = form, title = page.text("settings.notice"), hint = page.text("settings.notice.text"), content = @`
      @template.setting(form = form, id = "noticeHours")
      @template.setting(form = form, id = "horizonDays")
      @template.setting(form = form, id = "maxPerMember")
      @template.setting(form = form, id = "freeCancelHours")
      @template.setting(form = form, id = "reminderLead", type = "text")
    `)
    @template.fold(form = form, title = page.text("setting.approval"), hint = page.text(settings.approvalKey()), content = @`
      <fieldset class="stack" id="approval"><legend class="hide">${page.text("setting.approval")}</legend>
        @for(var approval : List.of("automatic", "manual"))
          <label class="check"><input type="radio" name="approval" value="${approval}" checked="${approval.equals(form.typed("approval"))}"><span>${page.text("setting.approval." + approval)}<br><span class="soft small">${page.text("setting.approval." + approval + ".text")}</span></span></label>
        @endfor
        @if(form.fault("approval") != null)<p class="err">${form.fault("approval")}</p>@endif
      </fieldset>
      @template.setting(form = form, id = "holdTime", type = "text")
    `)
  </div>
  @if(!isNew)
    <label class="check"><input type="checkbox" name="archived" value="true" checked="${form.typed("archived").equals("true")}"><span>${page.text("setting.archived")}<br><span class="soft small">${page.text("setting.archived.text")}</span></span></label>
  @endif
`)
