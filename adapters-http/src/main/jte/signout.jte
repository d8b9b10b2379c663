@import dev.bookpost.http.studio.pages.Form
@param Form form
@template.screen(form = form, title = form.page().text("sign-out.question"), content = @`
  <form method="post"><button class="go">${form.page().text("sign-out")}</button></form>
`)
