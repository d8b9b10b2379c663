@import dev.bookpost.application.outbox.operations.EmailStatus
@import dev.bookpost.domain.outbox.MailState
@import dev.bookpost.http.studio.pages.Look
@import dev.bookpost.http.studio.pages.PassRow
@import dev.bookpost.http.studio.pages.console.ServiceConsole
@import dev.bookpost.http.studio.pages.memberdirectory.MemberPage
@param MemberPage.View view
!{var form = view.form();}
!{var page = form.page();}
!{var member = view.member();}
!{var history = view.history();}
@template.screen(form = form, title = member.name(), actions = @`
  @if(page.runsDesk())
    <a class="btn go" href="${page.base()}/studio/day?member=${member.id().toString()}">${page.text("members.book")}</a>
  @endif
`, content = @`
  <div class="pair">
    <div class="stack loose">
      <p class="soft">${page.join(page.text("role." + member.role()), member.emailText())}@if(!member.phone().isEmpty()) · @template.phone(number = member.phone())@endif</p>
      @template.waitlist(page = page, waiting = view.waiting())
      @template.visits(title = page.text("bookings.ahead"), visits = history.upcoming())
      @template.visits(title = page.text("bookings.past"), visits = history.past())
      @if(history.upcoming().isEmpty() && history.past().isEmpty())<p>${page.text("bookings.none")}</p>@endif
      @if(!history.emails().isEmpty())
        <section class="stack">
          <h2>${page.text("booking.mails")}</h2>
          <table>
            @for(var entry : history.emails())
              !{var mail = entry.mail();}
              <tr>
                <td>
                  <a href="${page.base()}/console/mails/${mail.id().toString()}">${page.name(mail, ".title")}</a>
                  <small>${page.times(page.studio().zone()).near(mail.dueAt(), page.now())}</small>
                </td>
                <td>
                  @if(mail.state() == MailState.DEAD)
                    !{var look = Look.of(mail, page.now());}
                    <span class="state bad">@template.icon(name = "alert")${page.text(look == Look.MAYBE_SENT ? "look.MAYBE_SENT" : "members.mail.failed")}</span>
                    <small>${page.text("members.mail." + look)}</small>
                  @else
                    @template.outbox.state(words = ServiceConsole.wordsOf(page), email = new EmailStatus(mail, entry.delivery()))
                  @endif
                </td>
              </tr>
            @endfor
          </table>
        </section>
      @endif
      @if(history.truncated() && form.has("all"))
        <p class="soft small">${page.text("members.history.limit")}</p>
      @elseif(history.truncated())
        <p><a href="?all=1">${page.text("members.history")}</a></p>
      @endif
    </div>
    <div class="stack loose">
      <section class="stack" id="passes">
        <h2>${page.text("passes")}</h2>
        @template.passes(page = page, passes = view.passes(), actions = pass -> @`
          @if(page.runsDesk() && !pass.pass().revoked())
            @template.passedit(form = view.editForm(pass), saved = view.savedPass(pass), pass = pass, resources = view.resourcesFor(pass), open = view.isOpen(pass))
          @endif
        `)
        @if(page.runsDesk())@template.passform(view = view)@endif
      </section>
      @if(view.canEdit())
        <form class="stack" method="post">
          <h2>${page.text("members.profile")}</h2>
          @template.seen(form = form, saved = view.savedProfile())
          @template.input(form = form, id = "name", label = page.text("name"), value = member.name())
          @if(view.ownsAddress())
            <p class="${form.fault("email") == null ? "hint" : "err"}">${page.text("fault.email.owned")}</p>
          @else
            @template.input(form = form, id = "email", label = page.text("email"), type = "email",
                value = member.emailText(), hint = page.text("members.email.hint"))
          @endif
          @template.input(form = form, id = "phone", label = page.text("group.phone"), type = "tel", value = member.phone())
          @template.language(form = form, value = member.locale())
          <div><button name="action" value="save">${page.text("settings.save")}</button></div>
        </form>
        @if(view.canInvite())
          <form method="post"><button name="action" value="invite">${page.text("members.invite")}</button></form>
        @endif
      @endif
      @if(page.isForOperator())
        <details>
          <summary class="btn">${page.text("account.erase")}</summary>
          <form class="panel bad stack" method="post">
            <p>${page.text("members.erase.text", history.upcoming().size())}</p>
            @if(PassRow.unused(view.passes()) > 0)<p><strong>${page.text("members.erase.visits", PassRow.unused(view.passes()))}</strong></p>@endif
            <div><button class="danger" name="action" value="erase">${page.text("members.erase")}</button></div>
          </form>
        </details>
      @endif
    </div>
  </div>
`)
