@import dev.bookpost.domain.studio.text.Texts
@import dev.bookpost.http.studio.pages.Form
@param Form form
@param java.util.Locale value
<div class="field">
  <label for="locale">${form.page().text("account.locale")}</label>
  <select id="locale" name="locale">
    @for(var locale : Texts.LANGUAGES)
      <option value="${locale.getLanguage()}" lang="${locale.getLanguage()}"
          selected="${locale.getLanguage().equals(form.typedOr("locale", value.getLanguage()))}">${locale.getDisplayLanguage(locale)}</option>
    @endfor
  </select>
</div>
