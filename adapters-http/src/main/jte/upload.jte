@import dev.bookpost.http.studio.pages.Form
@param Form form
!{var page = form.page();}
@template.screen(form = form, title = page.text("import"), content = @`
  @if(!form.faults().isEmpty())
    <div class="panel bad stack tight" role="alert">
      <strong>${page.text("import.failed")}</strong>
      @for(var field : form.faults().keySet())<p>${form.fault(field)}</p>@endfor
    </div>
  @endif
  <form class="stack mid" method="post" action="?" enctype="multipart/form-data">
    <p>${page.text("import.text")}</p>
    <div class="field">
      <label for="file">${page.text("import.file")}</label>
      <input id="file" name="file" type="file" accept=".csv,.tsv,.txt" required>
    </div>
    <div><button class="go">${page.text("texts.preview")}</button></div>
  </form>
`)
