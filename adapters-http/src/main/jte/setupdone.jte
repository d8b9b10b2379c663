@import dev.bookpost.http.studio.pages.settings.SetupPages
@param SetupPages.Finished view
!{var page = view.page();}
@template.layout(page = page, title = page.text("setup.done"), content = @`
  <div class="stack loose narrow">
    <h1>${page.text("setup.done")}</h1>
    <div class="panel ok field">
      <label for="link">${page.text("setup.done.link")}</label>
      <input id="link" value="${view.link()}" aria-describedby="link-hint" readonly>
      <p class="hint" id="link-hint">${page.text("setup.done.hint")}</p>
    </div>
    <div class="stack">
      <a class="btn go full" href="${page.base()}/studio/members/import">${page.text("import")}</a>
      <a class="btn full" href="${page.base()}/studio/day">${page.text("setup.done.day")}</a>
    </div>
  </div>
`)
