@import dev.bookpost.http.outbox.console.visit.Visit
@param Visit visit
@param String current
<nav class="seg tabs" aria-label="${visit.text("nav.console")}"><a id="to-overview" href="${visit.home()}" aria-current="${current.isEmpty() ? "page" : null}">${visit.text("console.overview")}</a>@for(String page : new String[] {"mails", "suppressions", "inbox"})<a id="to-${page}" href="${visit.link("/" + page)}" aria-current="${current.equals("/" + page) ? "page" : null}">${visit.text("console." + page)}</a>@endfor</nav>
