@import dev.bookpost.http.studio.pages.memberdirectory.MemberListPage
@param MemberListPage.View view
!{var form = view.form();}
!{var page = form.page();}
@template.screen(form = form, title = page.text("members"), actions = @`
  @if(page.isForOperator())<a class="btn" href="${page.base()}/studio/staff">${page.text("staff")}</a>@endif
  @if(page.runsDesk())<a class="btn" href="${page.base()}/studio/members/import">${page.text("import")}</a>@endif
  <a class="btn" href="${page.base()}/studio/members/export">${page.text("export.members")}</a>
`, content = @`
  <div class="line">
    <form class="search" role="search" action="${page.base()}/studio/members/find">
      <input id="query" type="search" name="query" value="${form.typed("query")}"
          aria-label="${page.text("schedule.who")}" placeholder="${page.text("schedule.who")}">
      <button>${page.text("members.search")}</button>
    </form>
    @if(page.runsDesk())
      <details class="end" open="${form.refusal() != null}">
        <summary class="btn go">@template.icon(name = "plus")${page.text("members.add")}</summary>
        <form class="panel stack" method="post">
          <input type="hidden" name="key" value="${form.key()}">
          <div class="fields">
            @template.input(form = form, id = "name", label = page.text("name"))
            @template.input(form = form, id = "email", label = page.text("email"), type = "email",
                hint = page.text("members.email.hint"))
            @template.input(form = form, id = "phone", label = page.text("group.phone"), type = "tel")
            @template.language(form = form, value = page.texts().locale())
          </div>
          <label class="check">
            <input type="checkbox" name="invite" value="1" checked="${form.has("invite")}">${page.text("members.invite")}
          </label>
          <div><button class="go">${page.text("texts.save")}</button></div>
        </form>
      </details>
    @endif
  </div>
  @if(view.members().isEmpty())
    <p>${page.text("members.none")}</p>
  @else
    <table>
      <thead><tr><th>${page.text("name")}</th><th>${page.text("group.phone")}</th></tr></thead>
      <tbody>
        @for(var member : view.members())
          <tr>
            <td><a href="${page.link(member)}">${member.name()}</a><small>${member.emailText()}</small></td>
            <td>@template.phone(number = member.phone())</td>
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
