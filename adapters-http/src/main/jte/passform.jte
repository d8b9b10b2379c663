@import dev.bookpost.http.studio.pages.memberdirectory.MemberPage
@param MemberPage.View view
!{var form = view.newPassForm();}
!{var page = form.page();}
<form class="panel stack" method="post" action="?">
  <h3>${page.text("pass.new")}</h3>
  <input type="hidden" name="key" value="${form.key()}">
  @template.passterms(form = form, visits = page.text("pass.visits"))
  @if(view.resourcesForNewPass().isEmpty())<p class="hint">${page.text("pass.unused")}</p>@endif
  @template.passresources(form = form, resources = view.resourcesForNewPass())
  <div><button name="action" value="issue">${page.text("pass.issue")}</button></div>
</form>
