@import dev.bookpost.http.studio.pages.Form
@import java.util.List
@param Form form
@param boolean expectsMember
!{var page = form.page();}
!{var known = form.typed("who").isEmpty() ? expectsMember : !form.isOfNewMember();}
<fieldset class="stack">
  <legend class="hide">${page.text("who")}</legend>
  <div class="seg">
    @for(var who : expectsMember ? List.of("known", "new") : List.of("new", "known"))
      <input class="hide" type="radio" name="who" value="${who}" id="${who}" checked="${known == who.equals("known")}"><label for="${who}">${page.text((expectsMember ? "sign-in." : "who.") + who)}</label>
    @endfor
  </div>
  @template.field(id = "name", label = page.text("name"), value = form.typed("name"), autocomplete = "name", css = "new", fault = form.fault("name"))
  @template.field(id = "email", label = page.text("email"), type = "email", value = form.typed("email"), autocomplete = "email", fault = form.fault("email"))
  @template.field(id = "phone", label = page.text("group.phone.optional"), type = "tel", value = form.typed("phone"), autocomplete = "tel", css = "new", hint = page.text("account.phone.hint"), fault = form.fault("phone"))
  @template.field(id = "newPassword", label = page.text("password.new"), type = "password", autocomplete = "new-password", css = "new", hint = page.text("password.hint"), fault = form.fault("password"))
  @template.field(id = "password", label = page.text("password"), type = "password", autocomplete = "current-password", css = "known", fault = form.fault("password"))
</fieldset>
