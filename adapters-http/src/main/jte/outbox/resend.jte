@import dev.bookpost.http.outbox.console.bulk.BulkForm
@import dev.bookpost.http.outbox.console.bulk.SelectionSummary
@import dev.bookpost.http.outbox.console.visit.Visit
@param Visit visit
@param SelectionSummary summary
@param String leftOutKey
<%-- What an operator should know before resending or discarding many emails. --%>
@if(summary.overtaken() > 0)
  <div class="panel wait stack tight" id="overtaken"><p>${visit.text("check.overtaken", summary.overtaken())}</p>
    <p class="line">@for(var email : summary.firstOvertaken())<a href="${visit.linkToSameReference(email)}">${email.recipient()}${email.referenceText() == null ? "" : " (" + email.referenceText() + ")"}</a>@endfor</p>
  </div>
@endif
@if(summary.leftOut() > 0)
  <div class="panel wait stack tight"><p>${visit.text(leftOutKey, summary.leftOut())}</p>
    <label class="check"><input type="checkbox" name="${BulkForm.TAKES_LEFT_OUT}" value="true">${visit.text(leftOutKey + ".box", summary.leftOut())}</label>
  </div>
@endif
