@import dev.bookpost.http.studio.pages.Pages
@param Pages.Forbidden forbidden
!{var page = forbidden.page();}
@template.layout(page = page, title = forbidden.text(), content = @`
  <div class="empty">
    <h1>${forbidden.text()}</h1>
    <p class="soft">${page.text("forbidden.who", page.member().get().name())}</p>
    @if(page.tour() != null)
      <form method="post" action="${page.base()}/demo">
        <input type="hidden" name="back" value="${forbidden.back()}">
        <button class="go" name="do" value="owner">${page.text("demo.continue")}</button>
      </form>
    @endif
    <p class="line">
      <a class="${page.tour() == null ? "btn go" : "btn"}" href="${page.base()}/sign-in?back=${Pages.encode(forbidden.back())}">${page.text("forbidden.other")}</a>
      <a class="btn" href="${page.base()}/">${page.text("back.home")}</a>
    </p>
  </div>
`)
