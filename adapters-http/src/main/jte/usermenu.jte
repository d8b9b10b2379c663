@param Page page
!{var language = page.text("other.language.code");}
<%-- On a phone, members find these two links in the footer and under Account. --%>
!{var onPhone = page.member().isPresent() && !page.consoleOnly() ? "opt" : null;}
<div class="user">
  <a class="${onPhone}" href="${page.inOtherLanguage()}" lang="${language}" hreflang="${language}">${page.text("other.language")}</a>
  @if(page.member().isPresent())
    !{var name = page.member().get().name();}
    @if(!page.consoleOnly())
      <a aria-label="${name}" href="${page.base()}/account" aria-current="${page.current("/account")}">
        @template.icon(name = "user")<span class="opt">${name}</span>
      </a>
    @endif
    <a class="${onPhone}" href="${page.base()}/sign-out">${page.text("sign-out")}</a>
  @endif
</div>
