@import dev.bookpost.http.studio.pages.desk.ClassList
@param ClassList group
!{var form = group.form();}
!{var page = form.page();}
!{var ahead = group.roster().ahead();}
<form class="panel stack" method="post" action="${group.link()}">
  <h2>${page.text(ahead > 0 ? "group.cancel" : "group.close")}</h2>
  <p>@if(ahead > 0)${page.text("group.cancel.text", ahead)}@endif ${page.text("group.cancel.open")}</p>
  @if(!group.waiting().isEmpty())<p class="panel wait">${page.text("warning.waitlist", group.waiting().size())}</p>@endif
  @if(group.seating().held() > 0)<p class="panel wait">${page.text("group.cancel.held", group.seating().held())}</p>@endif
  @template.unreachable(page = page, filter = group.filter())
  @template.input(form = form, id = "reason", label = page.text("group.cancel.reason"))
  @if(form.fault("closures") != null)<p class="err">${form.fault("closures")}</p>@endif
  @if(ahead > 0)
    <div><button class="danger">${page.text("group.cancel.button", ahead)}</button></div>
  @else
    <div><button class="danger" name="empty" value="1">${page.text("group.close")}</button></div>
  @endif
</form>
