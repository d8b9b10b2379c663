@import dev.bookpost.http.outbox.console.standalone.StandaloneConsole.Layout
@param Layout page
<div class="empty"><h1 id="console-error">${page.title()}</h1><p><a class="btn" href="${page.home()}">${page.words().text("console.overview")}</a></p></div>
