@import dev.bookpost.domain.text.Texts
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
