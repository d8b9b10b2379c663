@import dev.bookpost.http.pages.MailLinkPages.Question
@param Question question
!{var page = question.form().page();}
!{var proof = question.proof();}
!{var about = question.keys();}
@template.layout(page = page, title = page.text(about + ".title"), content = @`
  <div class="stack loose narrow">
    <div class="stack"><h1>${page.text(about + ".title")}</h1><p><strong>${(proof.address() == null ? proof.member().email() : proof.address()).value()}</strong></p><p>${question.explanation()}</p></div>
    !{var awaited = question.awaitedTime();}
    @if(awaited.isPresent())<p class="panel">${page.text("confirm.waitlist")}<br><strong>${awaited.get()}</strong></p>@endif
    <form class="stack" method="post">
      @if(question.asksForPasswordAgain())<p>${page.text("confirm.again")}</p>@endif
      @if(question.asksForPassword())
        @template.field(id = "password", label = page.text("password.new"), type = "password", autocomplete = "new-password", hint = page.text("password.hint"), fault = question.form().fault("password"))
      @elseif(question.asksForCurrentPassword())
        @template.field(id = "currentPassword", label = page.text("password.now"), type = "password",
            autocomplete = "current-password", fault = question.form().fault("currentPassword"))
      @endif
      <button class="go full">${page.text(about + ".button")}</button>
    </form>
  </div>
`)
