@import dev.bookpost.http.studio.pages.Form
@import dev.bookpost.http.studio.pages.SavedValues
@param Form form
@param SavedValues saved
@if(saved.isOutdated(form))
  <div class="panel wait stack tight" role="alert" tabindex="-1" autofocus>
    <p><strong>${form.fault("seen")}</strong></p>
    @for(var change : saved.changes(form))<p>${change}</p>@endfor
    <p>${form.page().text("seen.next")}</p>
  </div>
@endif
<input type="hidden" name="seen" value="${saved.seen(form)}" autocomplete="off">
