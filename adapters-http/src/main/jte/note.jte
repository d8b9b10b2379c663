@import dev.bookpost.http.studio.pages.Form
@param Form form
!{var page = form.page();}
<div class="field">
  <label for="note">${page.text("book.note")} <span class="soft">${page.text("book.optional")}</span></label>
  <textarea id="note" name="note" maxlength="2000" aria-describedby="note-hint" aria-invalid="${form.fault("note") == null ? null : "true"}" autofocus="${form.fault("note") != null}">${form.typed("note")}</textarea>
  <p class="${form.fault("note") == null ? "hint" : "err"}" id="note-hint">${form.fault("note") == null ? page.text("book.note.hint") : form.fault("note")}</p>
</div>
