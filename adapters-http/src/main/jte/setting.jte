@import dev.bookpost.http.studio.pages.Form
@param Form form
@param String id
@param String type = "number"
@param String css = "short-in"
!{var page = form.page();}
!{var hint = "setting." + id + ".hint";}
@template.field(id = id, label = page.text("setting." + id), type = type, css = css, value = form.typed(id), autocomplete = "off", hint = page.texts().has(hint) ? page.text(hint) : null, fault = form.fault(id))
