@import dev.bookpost.http.studio.pages.desk.ClassList
@param ClassList group
!{var form = group.form();}
!{var page = form.page();}
<details class="fold" open="${form.refusal() != null && !form.has("action")}">
  <summary>@template.icon(name = "right")<strong>${page.text("group.notHeld")}</strong></summary>
  <form class="stack" method="post" action="${group.link()}">
    <p>${page.text("group.notHeld.text")}</p>
    @if(group.hasAttendees() && form.problem() == null)<p class="panel wait">${page.text("fault.register.present")}</p>@endif
    @template.input(form = form, id = "reason", label = page.text("group.cancel.reason"))
    @if(form.fault("closures") != null)<p class="err">${form.fault("closures")}</p>@endif
    <div><button class="danger" name="empty" value="${group.roster().booked() == 0 ? "1" : ""}">${page.text("group.notHeld.button")}</button></div>
  </form>
</details>
