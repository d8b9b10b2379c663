@param ClassListPage.View group
!{var form = group.form();}
!{var page = form.page();}
!{var day = group.span().start().atZone(page.studio().zone()).toLocalDate();}
<div class="pair">
  <form class="stack" method="post" action="${page.base()}/studio/day?day=${day.toString()}">
    <h2>${page.text("members.add")}</h2>
    <input type="hidden" name="key" value="${form.key()}">
    <input type="hidden" name="resource" value="${group.resource().id().toString()}">
    <input type="hidden" name="start" value="${group.startValue()}">
    <input type="hidden" name="minutes" value="${group.span().length().toMinutes()}">
    <input type="hidden" name="confirm" value="1">
    <input type="hidden" name="classList" value="1">
    @template.input(form = form, id = "who", label = page.text("schedule.who"))
    <div class="line">
      @if(group.isFull() && !group.isWaitlistOpen())
        <p>${page.text("waitlist.closed")}</p>
      @elseif(group.isFull())
        <button class="go" name="waitlist" value="1">${page.text("waitlist.add")}</button>
      @else
        <button class="go">${page.text("group.add")}</button>
      @endif
      <button name="weekly" value="1">${page.text("series")}</button>
    </div>
  </form>
  @if(!group.teacher().isEmpty())
    <form class="stack" method="post">
      <h2>${page.text("substitute")}</h2>
      @template.input(form = form, id = "teacher", label = page.text("setting.teacher"), value = group.teacher(),
          hint = page.text("substitute.hint"))
      <div><button name="action" value="substitute">${page.text("substitute.save")}</button></div>
    </form>
  @endif
</div>
