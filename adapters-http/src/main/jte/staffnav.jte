@import dev.bookpost.http.studio.pages.Page
@param Page page
<nav aria-label="${page.text("nav")}">
  @template.navlink(page = page, path = "/studio/day", label = page.text("nav.day"))
  @template.navlink(page = page, path = "/studio/week", label = page.text("nav.week"))
  @template.navlink(page = page, path = "/studio/month", label = page.text("nav.month"))
  @template.navlink(page = page, path = "/studio/members", label = page.text("members"), css = "group")
  @template.navlink(page = page, path = "/studio/passes", label = page.text("passes"), css = "opt")
  @if(!page.isForFrontDesk())
    @template.navlink(page = page, path = "/studio/resources", label = page.text("nav.resources"), css = "group")
  @endif
  @template.navlink(page = page, path = "/console", label = page.text("nav.console"), css = "opt")
</nav>
<details class="more">
  <summary>@template.icon(name = "menu")${page.text("nav.more")}</summary>
  <nav class="menu" aria-label="${page.text("nav.more")}">
    <p>${page.text("nav.studio")}</p>
    @template.navlink(page = page, path = "/studio/passes", label = page.text("pass.list"))
    @template.navlink(page = page, path = "/studio/calendars", label = page.text("feeds"))
    @if(page.isForOperator())@template.navlink(page = page, path = "/studio/staff", label = page.text("staff"))@endif
    @if(page.isForOperator())@template.navlink(page = page, path = "/studio/api", label = page.text("api"))@endif
    <p>${page.text("email")}</p>
    @template.navlink(page = page, path = "/console", label = page.text("nav.console"))
    @if(!page.isForFrontDesk())@template.navlink(page = page, path = "/studio/mails", label = page.text("nav.texts"))@endif
    @template.navlink(page = page, path = "/studio/notifications", label = page.text("notifications"))
    <p>${page.member().get().name()}</p>
    @template.navlink(page = page, path = "/account", label = page.text("nav.account"))
    @template.otherlanguage(page = page)
    @template.navlink(page = page, path = "/sign-out", label = page.text("sign-out"))
  </nav>
</details>
