@import dev.bookpost.http.studio.pages.Pages.Message
@param Message message
!{var page = message.page();}
@template.layout(page = page, title = message.text(), content = @`
  <div class="empty"><h1>${message.text()}</h1><p class="line">@if(message.signIn() && page.member().isEmpty())<a class="btn go" href="${page.base()}/sign-in">${page.text("nav.sign-in")}</a>@endif<a class="btn" href="${page.base()}/" target="${page.linkTarget()}">${page.text("back.home")}</a></p></div>
`)
