@import dev.bookpost.http.studio.pages.settings.SettingsPages.Settings
@import gg.jte.Content
@param Settings settings
@param String text
@param Content saved
!{var form = settings.form();}
!{var page = form.page();}
<section class="stack" id="closures">
  <div class="stack tight"><h2>${page.text("setting.closures")}</h2><p class="soft small">${text}</p></div>
  @if("closures".equals(settings.saved()))${saved}@endif
  @if(!settings.closures().isEmpty() || !settings.studioClosures().isEmpty())
    <ul class="rows">
      @for(var closed : settings.closures())
        <li>
          @template.closure(settings = settings, closed = closed)
          @if(page.isForOperator())<button class="small-btn" name="remove" value="${closed.closure().from()}/${closed.closure().to()}">${page.text("settings.closures.remove")}</button>@endif
        </li>
      @endfor
      @for(var closed : settings.studioClosures())
        <li>
          @template.closure(settings = settings, closed = closed)
          <a class="small" href="${page.base()}/studio/resources#closures">${page.text("settings.closures.studio")}</a>
        </li>
      @endfor
    </ul>
  @endif
  @if(page.isForOperator())
    <div class="fields two">
      @template.setting(form = form, id = "from", type = "date", css = "")
      @template.setting(form = form, id = "fromTime", type = "time", css = "")
      @template.setting(form = form, id = "to", type = "date", css = "")
      @template.setting(form = form, id = "toTime", type = "time", css = "")
      @template.setting(form = form, id = "reason", type = "text", css = "")
      <button>${page.text("settings.closures.add")}</button>
    </div>
  @endif
  @if(form.fault("closures") != null)<p class="err">${form.fault("closures")}</p>@endif
</section>
