@param MailLinkPages.Confirmed view
!{var page = view.page();}
!{var booking = view.visit().booking();}
@template.layout(page = page, title = page.text("confirm.done"), content = @`
  <div class="stack loose">
    <h1>${page.text("confirm.done")}</h1>
    @template.chosen(page = page, resource = view.visit().resource(), slot = booking.slot(), content = @`
      <p class="state ${view.look().tone}">@template.icon(name = view.look().icon)${page.text("look." + view.look())}</p>
    `)
    <p><a class="btn go" href="${page.base()}/bookings/${booking.id().toString()}">${page.text("mail.booking.open")}</a></p>
  </div>
`)
