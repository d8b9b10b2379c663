@import dev.bookpost.http.studio.pages.Form
@param Form form
@param dev.bookpost.domain.studio.member.Member member
!{var page = form.page();}
<div class="panel wait stack" role="alert">
  <p>${page.text("pass.missing", member.name())}</p>
  <div class="line">
    @if(!form.has("waitlist"))<button class="go" name="singleVisit" value="1">${page.text("pass.single")}</button>@endif
    <a class="btn" href="${page.link(member)}#passes">${page.text("pass.issue")}</a>
  </div>
</div>
