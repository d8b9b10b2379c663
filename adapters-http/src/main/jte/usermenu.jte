@import dev.bookpost.http.studio.pages.Page
@param Page page
<%-- On a phone, members find these two links in the footer and under Account. --%>
!{var onPhone = page.member().isPresent() && !page.consoleOnly() ? "opt" : null;}
<div class="user">
  @template.otherlanguage(page = page, css = onPhone == null ? "" : onPhone)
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
