@import dev.bookpost.http.studio.pages.Form
@param Form form
!{var page = form.page();}
@template.layout(page = page, title = page.text("nav.sign-in"), content = @`
  <div class="stack loose narrow">
    <h1>${page.text("sign-in.title")}</h1>
    @template.problem(form = form)
    @if(page.consoleOnly())
      <form class="stack" method="post">
        @template.field(id = "email", label = page.text("email"), type = "email", value = form.typed("email"), autocomplete = "email")
        @template.field(id = "password", label = page.text("password"), type = "password", autocomplete = "current-password")
        <button class="go full">${page.text("nav.sign-in")}</button>
      </form>
    @else
    <form class="stack who" method="post">
      @template.who(form = form, expectsMember = true)
      <button class="go full known">${page.text("nav.sign-in")}</button>
      <button class="go full new">${page.text("sign-in.create")}</button>
      <p class="known"><button class="plain small" name="forgot" value="1">${page.text("sign-in.forgot")}</button></p>
    </form>
    @endif
  </div>
`)
