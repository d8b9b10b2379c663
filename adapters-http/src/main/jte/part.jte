@import dev.bookpost.http.studio.pages.account.AccountPages.Account
@import gg.jte.Content
@param Account account
@param String name
@param String css = ""
@param Content fields
!{var page = account.form().page();}
<section class="split" id="part-${name}"><div class="stack tight"><h2>${page.text("account." + name)}</h2><p class="soft small">${page.text("account." + name + ".text")}</p></div>
  <form class="stack mid" method="post" action="#part-${name}">
    @template.problem(form = account.part(name))
    ${fields}
    <div class="line"><button class="${css}" name="part" value="${name}">${page.text("account." + name + ".button")}</button>@if(account.done().equals(name))<span class="state ok" role="status">@template.icon(name = "ok")${page.text(account.doneKey())}</span>@endif</div>
  </form>
</section>
