@import dev.bookpost.http.studio.pages.booking.EndTimePage
@param EndTimePage.View view
!{var page = view.page();}
!{var form = view.form();}
!{var visit = view.visit();}
@template.layout(page = page, title = page.text("booking.end"), content = @`
<div class="stack loose">
  <h1>${page.text("booking.end")}</h1>
  @template.problem(form = form)
  <div class="pair">
    @template.chosen(page = page, resource = visit.resource(), slot = visit.booking().slot())
    <form class="stack" method="post">
      @template.seen(form = form, saved = view.time().saved())
      <p>${page.text("group.member")}: <strong>${page.name(visit.member())}</strong></p>
      @if(form.fault("again") != null)
        <p class="panel wait" role="alert">${form.fault("again")}</p>
        <input type="hidden" name="again" value="1">
      @endif
      @template.field(id = "minutes", label = page.text("booking.end.minutes"), type = "number", autocomplete = "off",
          value = form.typedOr("minutes", String.valueOf(view.currentMinutes())), fault = form.fault("minutes"))
      <button class="go full">${page.text("settings.save")}</button>
    </form>
  </div>
</div>
`)
