@import dev.bookpost.http.studio.pages.Form
@import dev.bookpost.http.studio.pages.PassRow
@param Form form
@param dev.bookpost.http.studio.pages.SavedValues saved
@param PassRow pass
@param java.util.List<dev.bookpost.domain.studio.booking.Resource> resources
@param boolean open
!{var page = form.page();}
<details open="${open}">
  <summary class="btn small-btn">${page.text("pass.edit")}</summary>
  <div class="stack">
    <form class="stack" method="post" action="?">
      <input type="hidden" name="pass" value="${pass.id()}">
      @template.seen(form = form, saved = saved)
      @template.passterms(form = form, suffix = "-" + pass.id(), visits = page.text("pass.visits.total"))
      @template.passresources(form = form, resources = resources)
      <div><button class="go" name="action" value="edit">${page.text("pass.save")}</button></div>
    </form>
    <details>
      <summary class="btn small-btn">${page.text("pass.revoke")}</summary>
      <form method="post" action="?">
        <input type="hidden" name="pass" value="${pass.id()}">
        <button class="small-btn danger" name="action" value="revoke">${page.text("pass.revoke.confirm")}</button>
      </form>
    </details>
  </div>
</details>
