@import dev.bookpost.http.studio.pages.account.MailLinkPages.Question
@param Question question
!{var page = question.form().page();}
!{var proof = question.proof();}
!{var about = question.keys();}
@template.layout(page = page, title = page.text(about + ".title"), content = @`
  <div class="stack loose narrow">
    <div class="stack"><h1>${page.text(about + ".title")}</h1><p><strong>${(proof.address() == null ? proof.member().email() : proof.address()).value()}</strong></p><p>${question.explanation()}</p></div>
    <form class="stack" method="post">
      @if(question.asksForPasswordAgain())<p>${page.text("confirm.again")}</p>@endif
      @if(question.asksForPassword())
        @template.field(id = "password", label = page.text("password.new"), type = "password", autocomplete = "new-password", hint = page.text("password.hint"), fault = question.form().fault("password"))
      @elseif(question.asksForCurrentPassword())
        @template.field(id = "currentPassword", label = page.text("password.now"), type = "password",
            autocomplete = "current-password", fault = question.form().fault("currentPassword"))
      @endif
      !{var awaited = question.awaited();}
      @if(awaited.isPresent())
        <div class="panel stack">
          <input type="hidden" name="offered" value="1">
          <label class="check">
            <input type="checkbox" name="waitlist" value="${awaited.get().key()}" checked="${awaited.get().isSelected(question.form())}">
            <span>${page.text("confirm.waitlist")}<br><strong>${awaited.get().text()}</strong></span>
          </label>
          @template.note(form = awaited.get().withNote(question.form()))
        </div>
      @endif
      <button class="go full">${page.text(about + ".button")}</button>
    </form>
  </div>
`)
