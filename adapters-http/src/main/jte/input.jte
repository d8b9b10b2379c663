@import dev.bookpost.http.studio.pages.Form
@param Form form
@param String id
@param String label
@param String type = "text"
@param String value = ""
@param String hint = null
@template.field(id = id, label = label, type = type, value = form.typedOr(id, value), autocomplete = "off", hint = hint,
    fault = form.fault(id))
