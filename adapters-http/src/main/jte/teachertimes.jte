@import dev.bookpost.http.studio.pages.desk.ClassList
@param ClassList group
!{var form = group.form();}
!{var page = form.page();}
!{var teacher = group.teacher();}
<form class="panel wait stack" method="post" action="${group.link()}">
  <h2>${page.text("absence.title", teacher.name())}</h2>
  <p id="absence-text">${page.text("absence.text")}</p>
  <fieldset class="stack" aria-labelledby="absence-text">
    @for(var time : teacher.otherTimes())
      <label class="check">
        <input type="checkbox" name="time" value="${teacher.value(time)}" checked="${teacher.isSelected(time, form)}">
        <span>${page.join(page.text(time.resource().name()), page.times(time.resource().rules().zone()).span(time.period()))}<br><span class="small">${page.text("absence.bookings", time.bookings())}</span></span>
      </label>
    @endfor
  </fieldset>
  @for(var field : java.util.List.of("time", "closures"))
    @if(form.fault(field) != null)<p class="err" role="alert">${form.fault(field)}</p>@endif
  @endfor
  @template.field(id = "absence-reason", name = "reason", label = page.text("group.cancel.reason"), css = "mid",
      value = form.typed("reason"), autocomplete = "off", fault = form.fault("reason"))
  <div><button class="danger" name="action" value="closeTimes">${page.text("absence.close")}</button></div>
</form>
