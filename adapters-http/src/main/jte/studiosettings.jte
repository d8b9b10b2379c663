@import dev.bookpost.http.studio.pages.EmbeddedTimetable
@import dev.bookpost.http.studio.pages.ResourceDays
@import dev.bookpost.http.studio.pages.settings.SettingsPages.Settings
@param Settings settings
!{var form = settings.form();}
!{var page = form.page();}
!{var path = page.base() + "/studio/resources/";}
@template.settings(settings = settings, title = page.text("settings.title"), closures = page.text("settings.closures.all"), head = @`
  <div class="line"><h1>${page.text("settings.title")}</h1>@if(page.isForOperator())<a class="btn go end" href="${path}new">${page.text("settings.add")}</a>@endif</div>
  <p class="line"><a href="#studio">${page.text("settings.studio.link")}</a><a href="#closures">${page.text("setting.closures")}</a></p>
`, list = @`
  @if("announced".equals(settings.saved()))<p class="panel" role="status">${page.text("done.announced")}</p>@endif
  @if(!settings.inOtherZone().isEmpty())
    <div class="panel stack tight">
      <p>${page.text("settings.zone.others", page.times(page.studio().zone()).place())}</p>
      <ul class="stack tight">
        @for(var resource : settings.inOtherZone())
          <li><a href="${path}${resource.id().toString()}#timeZone">${new ResourceDays(page, resource).nameAmong(settings.resources())}</a> · ${page.times(resource.rules().zone()).place()}</li>
        @endfor
      </ul>
    </div>
  @endif
  @template.newdetails(page = page, action = "/studio/details")
  @if(!settings.resources().isEmpty())
    <ul class="rows">
      @for(var resource : settings.resources())
        <li><div><a class="name" href="${path}${resource.id().toString()}">${page.text(resource.name())}</a><p class="soft small">${page.text(resource.location())}</p></div>
          <span class="soft small">${resource.archived() ? page.text("setting.archived") : page.join(new ResourceDays(page, resource).text(), page.lengths(resource))}</span></li>
      @endfor
    </ul>
  @elseif(page.isForOperator())
    <div class="panel stack"><h2>${page.text("settings.first")}</h2><p><a href="#name">${page.text("settings.first.studio")}</a></p><p><a href="${path}new">${page.text("settings.first.resource")}</a></p></div>
  @endif
`, above = @`
  <section class="stack" id="studio"><div class="stack tight"><h2>${page.text("settings.studio")}</h2><p class="soft small">${page.text("settings.studio.text")}</p></div>
    <div class="stack">
      @template.translated(form = form, id = "name", name = "names")
      @template.translated(form = form, id = "intro", large = true)
      @template.translated(form = form, id = "address", large = true)
      @template.setting(form = form, id = "phone", type = "tel", css = "")
      @template.setting(form = form, id = "privacyUrl", type = "url", css = "")
      @template.zone(page = page, value = form.typed("timeZone"), hint = page.text("settings.zone.all"), fault = form.fault("timeZone"))
    </div></section>
`, below = @`
  <section class="field">
    <h2><label for="embed">${page.text("settings.embed")}</label></h2>
    <p class="soft small" id="embed-hint">${page.text("settings.embed.text")}</p>
    <textarea class="small" id="embed" rows="4" readonly aria-describedby="embed-hint">${EmbeddedTimetable.html(page)}</textarea>
  </section>
`)
