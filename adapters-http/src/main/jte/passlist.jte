@import dev.bookpost.http.studio.pages.memberdirectory.PassListPage
@param PassListPage.View view
!{var page = view.form().page();}
@template.screen(form = view.form(), title = page.text("pass.list"), content = @`
  <p class="soft">${page.text("pass.list.text")}</p>
  @if(view.rows().isEmpty())
    <p>${page.text("pass.list.none")}</p>
  @else
    <table>
      <thead><tr><th class="attendee">${page.text("group.member")}</th><th>${page.text("passes")}</th></tr></thead>
      <tbody>
        @for(var row : view.rows())
          <tr>
            <td>
              <a href="${page.link(row.member())}?pass=${row.pass().id()}#pass-${row.pass().id()}">${row.member().name()}</a>
              <small>@template.phone(number = row.member().phone())</small>
            </td>
            <td>${row.pass().balance()}<small>${row.pass().terms()}</small></td>
          </tr>
        @endfor
      </tbody>
    </table>
  @endif
  <p class="line">
    @if(view.offset() > 0)<a class="btn" href="${view.link(-1)}">${page.text("members.previous")}</a>@endif
    @if(view.hasMore())<a class="btn" href="${view.link(1)}">${page.text("members.next")}</a>@endif
  </p>
`)
