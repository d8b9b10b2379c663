@import dev.bookpost.http.outbox.console.bulk.ProgressPage
@param ProgressPage page
!{var visit = page.form().visit();}
<form class="panel stack" method="post" action="${visit.link("/mails")}" data-continue>@template.outbox.hidden(visit = visit)
  @template.outbox.fields(fields = page.fields())
  <h1>${page.title()}</h1>
  @if(page.knowsTotal())
    <label for="progress">${visit.text("check.progress", page.handled(), page.expected())}</label>
    <progress id="progress" value="${page.handled()}" max="${page.expected()}"></progress>
  @else
    <label for="progress">${visit.text("check.progress.open", page.handled())}</label>
    <progress id="progress"></progress>
  @endif
  <p>${visit.text("check.progress.stay")}</p>
  <div class="line"><p><button class="go">${visit.text("check.progress.continue")}</button></p><button id="stop" name="stop" value="true" data-stopping="${visit.text("check.progress.stopping")}">${visit.text("check.progress.stop")}</button></div>
</form>
<script src="${visit.link("/assets/bulk.js")}" defer></script>
