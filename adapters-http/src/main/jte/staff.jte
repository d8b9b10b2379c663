@import dev.bookpost.http.studio.pages.memberdirectory.StaffPage
@param StaffPage.View view
!{var form = view.form();}
!{var page = form.page();}
@template.screen(form = form, title = page.text("staff"), content = @`
  <div class="pair">
    <ul class="rows">
      @for(var member : view.staff())
        <li>
          <div>
            <a class="name" href="${page.link(member)}">${member.name()}</a>
            <p class="soft small">${page.join(view.roleText(member), member.emailText())}</p>
          </div>
          <form class="stack tight" method="post">
            @template.seen(form = form, saved = view.savedRole(member))
            <input type="hidden" name="email" value="${member.emailText()}">
            <div><button class="small-btn" name="role" value="MEMBER">${page.text("staff.remove")}</button></div>
          </form>
        </li>
      @endfor
    </ul>
    <form class="panel stack" method="post">
      <h2>${page.text("staff.add")}</h2>
      @template.seen(form = form, saved = view.savedStaff())
      @template.input(form = form, id = "email", label = page.text("email"), type = "email", hint = page.text("staff.hint"))
      @template.input(form = form, id = "name", label = page.text("name"))
      <fieldset class="stack">
        <legend>${page.text("role")}</legend>
        @for(var role : view.roles())
          <label class="check">
            <input type="radio" name="role" value="${role}" required
                checked="${role.name().equals(form.typedOr("role", "FRONT_DESK"))}">
            <span>${page.text("role." + role)}<br><span class="soft small">${page.text("role." + role + ".text")}</span></span>
          </label>
        @endfor
      </fieldset>
      <div><button class="go">${page.text("texts.save")}</button></div>
    </form>
  </div>
`)
