@import dev.bookpost.http.studio.pages.Page
@import dev.bookpost.http.studio.pages.Unconfirmed
@param Page page
!{var visitor = Unconfirmed.visitorOf(page);}
@if(visitor.isPresent())
  !{var awaited = visitor.get().awaited();}
  <div class="panel wait stack tight">
    <p>${page.text("unconfirmed.sent")}<br><strong>${visitor.get().address()}</strong></p>
    @if(awaited.isPresent())<p>${page.text("unconfirmed.waitlist")}<br><strong>${awaited.get().text()}</strong></p>@endif
    <p><a href="${page.base()}/new-link">${page.text("unconfirmed.again")}</a></p>
    <p><a href="${page.base()}/account#part-email">${page.text("unconfirmed.correct")}</a></p>
  </div>
@endif
