@import dev.bookpost.http.studio.pages.account.NewLinkPage
@param NewLinkPage.View view
!{var form = view.form();}
!{var page = form.page();}
!{var title = page.text(view.expired() ? "newlink.expired" : "newlink.title");}
@template.layout(page = page, title = title, content = @`
  <div class="stack loose narrow">
    <h1>${title}</h1>
    @template.done(form = form)
    @template.problem(form = form)
    @if(view.leadsToAccount())
      <p>${page.text("newlink.confirmed")}</p>
      <a class="btn go full" href="${page.base()}/account#part-email">${page.text("account")}</a>
    @elseif(form.done() == null)
      <form class="stack" method="post" action="${page.base()}/new-link">
        <input type="hidden" name="about" value="${view.about()}">
        @if(view.unconfirmed().isPresent())
          <p>${page.text("newlink.own")}<br><strong>${view.unconfirmed().get()}</strong></p>
          <p><a href="${page.base()}/account#part-email">${page.text("unconfirmed.correct")}</a></p>
        @else
          <p>${page.text("newlink." + view.about())}</p>
          @template.field(id = "email", label = page.text("email"), type = "email", value = form.typed("email"), autocomplete = "email", fault = form.fault("email"))
        @endif
        <button class="go full">${page.text("newlink.button")}</button>
      </form>
    @endif
    <p class="line">@if(page.member().isEmpty())<a href="${page.base()}/sign-in">${page.text("nav.sign-in")}</a>@endif<a href="${page.base()}/">${page.text("back.home")}</a></p>
  </div>
`)
