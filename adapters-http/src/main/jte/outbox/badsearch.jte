@import dev.bookpost.http.outbox.console.list.SearchForm
@param SearchForm form
<div class="stack loose">
  @template.outbox.nav(visit = form.visit(), current = "/mails")
  <h1 class="hide">${form.visit().text("console.mails")}</h1>
  @template.outbox.search(form = form)
</div>
