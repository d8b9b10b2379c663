@import dev.bookpost.domain.outbox.MailState
@import dev.bookpost.domain.outbox.Reason
@import dev.bookpost.http.pages.ConsolePages.MailPage
@param MailPage shown
!{var page = shown.page();}
!{var base = page.base();}
!{var mail = shown.story().mail();}
!{var delivery = shown.entry().delivery();}
!{var failure = shown.entry().failure();}
!{var name = shown.story().name();}
!{var act = shown.story().latestAct();}
!{var times = page.times(page.studio().zone());}
!{var isUnfinished = mail.finishedAt() == null;}
!{var title = page.name(mail, ".title");}
@template.layout(page = page, title = title, content = @`
  <div class="stack loose">
    <a class="back" href="${base}/console/mails">@template.icon(name = "left")${page.text("console.mails")}</a>
    <div class="stack tight"><p>@template.mailstate(page = page, entry = shown.entry())</p>
      <h1>${title}</h1>
      <p>${page.text("mail.to", name == null || name.isEmpty() ? mail.recipient() : name + ", " + mail.recipient())}</p></div>
    @if(page.isForOperator() && isUnfinished)
      <form class="line" method="post">
        @if(mail.state() == MailState.DEAD)
          @if(mail.reason() == Reason.NO_SUCH_ADDRESS)
            <button class="go" name="do" value="lift">${page.text("mail.lift")}</button>
          @else
            <button class="go" name="do" value="requeue">${page.text("mail.requeue")}</button>
          @endif
        @endif
        @if(mail.state() != MailState.SENDING)
          <button class="danger" name="do" value="discard">${page.text("mail.discard")}</button>
        @endif
      </form>
    @endif
    <div class="pair">
      <div class="stack airy">
        <section class="stack"><h2>${page.text("mail.story")}</h2>
          <ol class="steps">
            @if(mail.bounce() != null)
              <li class="bad">@template.icon(name = "alert")<strong>${page.text(failure != null ? "mail.failed" : "bounce." + mail.bounce().type())}</strong>
                <span class="soft small">${times.recent(mail.bounce().at(), page.now())}</span>
                @if(failure != null)<pre>${failure}</pre>@elseif(mail.bounce().status() != null)<pre>${mail.bounce().status()}</pre>@endif</li>
            @endif
            @if(delivery != null && delivery.deliveredAt() != null)
              <li class="ok">@template.icon(name = "ok")<strong>${page.text("mail.delivered")}</strong> <span class="soft small">${times.recent(delivery.deliveredAt(), page.now())}</span></li>
            @endif
            @if(act != null)
              <li class="off">@template.icon(name = "user")<strong>@template.act(page = page, act = act)</strong> <span class="soft small">${times.recent(act.at(), page.now())}</span></li>
            @endif
            @for(var attempt : mail.log().reversed())
              !{var look = MailPage.lookOf(attempt);}
              <li class="${look.getKey().tone}">@template.icon(name = look.getKey().icon)<strong>${page.text("attempt." + look.getValue())}</strong> <span class="soft small">${times.recent(attempt.at(), page.now())}</span><pre>${attempt.text()}</pre></li>
            @endfor
            <li class="off">@template.icon(name = "mail")<strong>${page.text("attempt.written")}</strong> <span class="soft small">${times.recent(mail.enqueuedAt(), page.now())}</span></li>
        </ol></section>
        <section class="stack"><h2>${page.text("mail.facts")}</h2><dl class="facts">
          @if(mail.referenceText() != null)
            <div><dt>${page.text("mail.reference")}</dt><dd>${mail.referenceText()}</dd></div>
          @elseif(mail.kind().startsWith("booking-"))
            <div><dt>${page.text("mail.booking")}</dt><dd><a href="${base}/bookings/${mail.reference().toString()}">${page.text("mail.booking.open")}</a></dd></div>
          @endif
          @if(mail.nextAttemptAt() != null)
            <div><dt>${page.text("mail.next")}</dt><dd>${times.near(mail.nextAttemptAt(), page.now())}</dd></div>
          @endif
          @if(mail.uncertain())
            <div><dt>${page.text("mail.uncertain")}</dt><dd>${page.text("mail.uncertain.text")}</dd></div>
          @endif
          @if(delivery != null)
            <div><dt>${page.text("mail.provider")}</dt><dd>${delivery.provider()}</dd></div>
            @if(delivery.providerId() != null)
              <div><dt>${page.text("mail.provider.id")}</dt><dd><code>${delivery.providerId()}</code></dd></div>
            @endif
          @endif
          <div><dt>${page.text("mail.id")}</dt><dd><code>${mail.id().toString()}</code></dd></div></dl></section>
      </div>
      <section class="stack"><h2>${page.text("mail.preview")}</h2>
        @if(shown.hidesContents())
          <p class="soft">${page.text("mail.hidden")}</p>
        @elseif(isUnfinished)
          <iframe class="mail" src="${base}/console/mails/${mail.id().toString()}/preview" title="${page.text("mail.preview")}" sandbox="allow-popups"></iframe>
        @else
          <p class="soft">${page.text(shown.entry().wasCaptured() ? "mail.captured" : "mail.gone")}</p>
        @endif
      </section>
    </div>
  </div>
`)
