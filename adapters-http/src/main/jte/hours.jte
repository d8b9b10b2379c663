@import dev.bookpost.domain.studio.hours.OpeningHours
@import dev.bookpost.http.studio.pages.Form
@param Form form
!{var page = form.page();}
<p class="hint" id="hours-hint">${page.text("settings.hours.hint")}</p>
@for(var day : OpeningHours.DAYS)
  !{var id = "hours." + day;}
  !{var fault = form.fault(id);}
  <div class="hour">
    <label for="${id}">${page.text("setting." + id)}</label>
    <div class="stack tight">
      <input id="${id}" name="${id}" value="${form.typed(id)}" placeholder="${page.text("resource.closed")}"
          aria-invalid="${fault == null ? null : "true"}" autofocus="${fault != null}" aria-describedby="${fault == null ? "hours-hint" : id + "-hint"}">
      @if(fault != null)<p class="err" id="${id}-hint">${fault}</p>@endif
    </div>
  </div>
@endfor
