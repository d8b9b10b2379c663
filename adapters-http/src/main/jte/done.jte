@import dev.bookpost.http.studio.pages.Form
@param Form form
@if(form.done() != null)
  <p class="state ok" role="status">@template.icon(name = "ok")${form.done()}</p>
@endif
