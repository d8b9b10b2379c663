@import dev.bookpost.application.studio.resource.Branding
@import dev.bookpost.domain.studio.profile.Colour
@import dev.bookpost.domain.studio.profile.MailWords
@import dev.bookpost.domain.studio.text.Texts
@import dev.bookpost.http.studio.pages.settings.BrandPages.Editor
@param Editor editor
!{var form = editor.form();}
!{var page = form.page();}
!{var mail = editor.mail();}
!{var words = editor.words();}
!{var isSaved = words.toString().replace("\r", "").equals(page.studio().words(mail, editor.locale()).toString());}
!{var brand = page.studio().brand();}
!{var preview = page.base() + "/studio/mails/preview" + Editor.link(mail, editor.locale());}
!{var logoFault = form.fault("logo");}
@template.layout(page = page, title = page.text("nav.texts"), script = page.isForOperator() ? "preview.js" : null, content = @`
  <div class="stack airy" data-draft="${page.member().get().id() + Editor.link(mail, editor.locale())}">
    <h1>${page.text("nav.texts")}</h1>
    <div class="split">
      <nav aria-label="${page.text("texts.mails")}"><ul class="menu">
        @for(var other : Branding.MAILS)
          <li><a href="${Editor.link(other, editor.locale())}" aria-current="${other.equals(mail) ? "true" : null}">${page.text(other + ".title")}</a></li>
        @endfor
      </ul></nav>
      <div class="pair">
        <div class="stack" id="words">
          <div class="line"><h2>${page.text(mail + ".title")}</h2><nav class="seg end" aria-label="${page.text("texts.language")}">
            @for(var locale : Texts.LANGUAGES.reversed())
              <a href="${Editor.link(mail, locale)}" lang="${locale.getLanguage()}" aria-current="${locale.equals(editor.locale()) ? "true" : null}">${locale.getDisplayLanguage(locale)}</a>
            @endfor
          </nav></div>
          @if(page.isForOperator())
            <form class="stack" method="post" action="#words" data-unsaved="${isSaved ? null : ""}">
              @template.seen(form = form, saved = editor.savedWords(page.studio()))
              @template.field(id = "subject", label = page.text("texts.subject"), value = words.subject(), autocomplete = "off", fault = form.fault("subject"))
              @template.field(id = "first", label = page.text("texts.first"), value = words.first(), autocomplete = "off", large = true, fault = form.fault("first"))
              @template.field(id = "second", label = page.text("texts.second"), value = words.second(), autocomplete = "off", large = true, fault = form.fault("second"))
              <p class="hint">${page.text("texts.placeholders", String.join(", ", MailWords.usual(mail, page.texts()).placeholders()))}</p>
              <div class="line">
                <button class="go" name="do" value="save">${page.text("texts.save")}</button>
                <button name="do" value="test">${page.text("texts.test")}</button>
                <button id="show" formaction="${preview}" formtarget="preview">${page.text("texts.preview")}</button>
                <button class="plain" name="do" value="reset">${page.text("texts.reset")}</button>
              </div>
              @if(page.texts().has("texts.done." + editor.done()))
                <p class="state ok" role="status">@template.icon(name = "ok")${page.text("texts.done." + editor.done(), page.member().get().email().value())}</p>
              @endif
            </form>
          @else
            <p>${words.subject()}</p>
          @endif
        </div>
        <section class="stack"><h2>${page.text("texts.preview")}</h2><iframe class="mail" name="preview" src="${preview}" title="${page.text("texts.preview")}"></iframe></section>
      </div>
    </div>
    @if(page.isForOperator())
      <div class="ruled">
        <section class="split" id="look"><div class="stack tight"><h2>${page.text("look")}</h2><p class="soft small">${page.text("look.text")}</p></div>
          <form class="stack mid" method="post" action="#look" enctype="multipart/form-data" data-unsaved="${form.fields().containsKey("colour") ? "" : null}">
            @template.seen(form = form, saved = editor.savedLook(page.studio()))
            @template.field(id = "colour", label = page.text("look.colour"), type = "color", value = form.typedOr("colour", brand.colour().code()), autocomplete = "off", hint = page.text("look.colour.hint", brand.colour().contrast(Colour.WHITE)), fault = form.fault("colour"))
            <div class="field"><label for="logo">${page.text("look.logo")}</label><div class="line"><img src="${page.logo()}" alt="${page.text("look.logo.now")}" height="40"></div>
              <input id="logo" name="logo" type="file" accept="image/png" data-most="${Branding.LARGEST_LOGO}" aria-invalid="${logoFault == null ? null : "true"}" autofocus="${logoFault != null}" aria-describedby="logo-hint">
              <p class="${logoFault == null ? "hint" : "err"}" id="logo-hint">${logoFault == null ? page.text("look.logo.hint") : logoFault}</p></div>
            @if(brand.logo() != null)
              <label class="check"><input type="checkbox" name="noLogo" value="1" checked="${form.has("noLogo")}">${page.text("look.logo.remove")}</label>
            @endif
            @for(var locale : Texts.LANGUAGES.reversed())
              !{var field = "footer." + locale.getLanguage();}
              @template.field(id = field, label = page.text("look.footer", locale.getDisplayLanguage(page.texts().locale())), value = form.typedOr(field, brand.footer().byLanguage().getOrDefault(locale.getLanguage(), "")), autocomplete = "off", large = true, hint = page.text("look.footer.hint"), fault = form.fault("footer"))
            @endfor
            <div class="line"><button name="do" value="look">${page.text("texts.save")}</button>@if(editor.done().equals("look"))<span class="state ok" role="status">@template.icon(name = "ok")${page.text("texts.done.save")}</span>@endif</div>
          </form>
        </section>
      </div>
    @endif
  </div>
`)
