@import dev.bookpost.http.studio.pages.Form
@param Form form
@param String id
@param java.util.List<String> options
@template.field(id = id, label = form.page().text("setting." + id), value = form.typed(id), autocomplete = "off",
    list = id + "-options", fault = form.fault(id))
<datalist id="${id}-options">@for(var option : options)<option>${option}</option>@endfor</datalist>
