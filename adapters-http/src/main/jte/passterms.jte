@import dev.bookpost.http.studio.pages.Form
@param Form form
@param String visits
@param String suffix = ""
<div class="fields">
  @template.field(id = "visits" + suffix, name = "visits", label = visits, type = "number",
      value = form.typedOr("visits", "10"), autocomplete = "off", fault = form.fault("visits"))
  @for(var name : java.util.List.of("validFrom", "validUntil"))
    @template.field(id = name + suffix, name = name, label = form.page().text("pass." + name), type = "date",
        value = form.typed(name), autocomplete = "off", fault = form.fault(name))
  @endfor
</div>
@if(form.fault("expired") != null)
  <div class="panel wait stack tight" role="alert">
    <p>${form.fault("expired")}</p>
    <label class="check"><input type="checkbox" name="expired" value="${form.typed("validUntil")}" autofocus>${form.page().text("pass.expired.accept")}</label>
  </div>
@endif
