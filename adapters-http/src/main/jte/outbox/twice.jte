@import dev.bookpost.http.outbox.console.email.EmailPage
@param EmailPage shown
<%-- The browser submits the form around it only once this is ticked. --%>
@if(shown.risksDuplicate())<label class="check"><input type="checkbox" required>${shown.visit().text("resend.twice")}</label>@endif
