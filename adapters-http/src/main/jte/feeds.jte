@import dev.bookpost.http.studio.pages.account.FeedPages
@param FeedPages.View view
!{var page = view.form().page();}
@template.screen(form = view.form(), title = page.text("feeds"), content = @`
  <p>${page.text("feeds.text")}</p>
  @if(!view.link().isEmpty())
    <div class="panel ok stack">
      <div class="field">
        <label for="link">${page.text("feeds.copy")}</label>
        <input id="link" value="${view.link()}" readonly>
      </div>
      <p><a class="btn go" href="${view.subscribeLink()}">@template.icon(name = "cal")${page.text("feeds.open")}</a></p>
    </div>
  @endif
  <ul class="rows">
    @for(var row : view.rows())
      <li>
        <strong>${page.text("feeds." + row.scope(), row.teacher())}</strong>
        <form method="post" action="?">
          @if(view.active().containsKey(row))
            <button class="small-btn danger" name="revoke" value="${view.active().get(row).toString()}">${page.text("feeds.revoke")}</button>
          @else
            <input type="hidden" name="teacher" value="${row.teacher()}">
            <button class="small-btn" name="scope" value="${row.scope()}">${page.text("feeds.create")}</button>
          @endif
        </form>
      </li>
    @endfor
  </ul>
`)
