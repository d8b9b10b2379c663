@import dev.bookpost.http.studio.pages.desk.ClassList
@param ClassList group
!{var form = group.form();}
!{var page = form.page();}
!{var reason = group.closure().map(closure -> closure.reason()).orElse("");}
<form class="panel wait stack" method="post" action="${group.link()}">
  <h2>${group.calledOffTitle()}</h2>
  <p>${page.text("group.cancel.text", group.closedBookings())} ${page.text("group.closed.text")} ${page.text("untold.text")}</p>
  @template.unreachable(page = page, filter = group.filter(), times = group::isCalledOff)
  @template.field(id = "closure-reason", name = "reason", label = page.text("group.cancel.reason"), css = "mid",
      value = form.typedOr("reason", reason), autocomplete = "off", fault = form.fault("reason"))
  <div><button class="danger" name="action" value="cancelClosed">${page.text("group.cancel.button", group.closedBookings())}</button></div>
</form>
