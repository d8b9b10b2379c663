@import dev.bookpost.http.studio.pages.Page
@import dev.bookpost.http.studio.pages.Pages
@param Page page
@param String css = ""
!{var language = page.text("other.language.code");}
@if(page.member().isPresent())
  <form class="language ${css}" method="post" action="${page.base()}/language?back=${Pages.encode(page.address())}">
    <button name="locale" value="${language}" lang="${language}">${page.text("other.language")}</button>
  </form>
@else
  <a class="${css}" href="${page.inOtherLanguage()}" lang="${language}" hreflang="${language}">${page.text("other.language")}</a>
@endif
