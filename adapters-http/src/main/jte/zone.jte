@import dev.bookpost.http.studio.pages.Page
@param Page page
@param String value
@param String hint
@param String fault
<div class="field"><label for="timeZone">${page.text("account.zone")}</label>
  <select id="timeZone" name="timeZone" aria-describedby="timeZone-hint">
    <option>${value}</option>
    @for(var zone : page.zones())
      <option>${zone}</option>
    @endfor
  </select>
  <p class="${fault == null ? "hint" : "err"}" id="timeZone-hint">${fault == null ? hint : fault}</p>
</div>
