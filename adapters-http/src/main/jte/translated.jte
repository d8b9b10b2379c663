@import dev.bookpost.http.studio.pages.Form
@param Form form
@param String id
@param String name = null
@param boolean large = false
@param String list = null
!{var page = form.page();}
@for(var locale : page.languages())
  !{var field = (name == null ? id : name) + "." + locale.getLanguage();}
  !{var first = locale.equals(page.texts().locale());}
  @template.field(id = first ? id : field, name = field, label = page.text("setting.in", page.text("setting." + id), locale.getDisplayLanguage(page.texts().locale())), value = form.typed(field), autocomplete = "off", large = large, list = list == null ? null : list + "." + locale.getLanguage(), fault = first ? form.fault(id) : null)
@endfor
