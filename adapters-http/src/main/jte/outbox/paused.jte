@import dev.bookpost.http.outbox.console.visit.Visit
@param Visit visit
<p class="panel wait banner" id="paused"><strong>${visit.text("console.paused")}.</strong> ${visit.text("console.paused.means")} <a href="${visit.home()}">${visit.text("console.overview")}</a></p>
