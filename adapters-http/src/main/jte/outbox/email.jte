@import dev.bookpost.http.outbox.console.email.EmailPage
@param EmailPage shown
!{var visit = shown.visit();}
!{var words = visit.words();}
!{var mail = shown.email().mail();}
!{var delivery = shown.email().delivery();}
!{var failure = shown.email().failure();}
!{var name = shown.name();}
!{var act = shown.latestAct();}
!{var isUnfinished = mail.finishedAt() == null;}
!{var advice = shown.advice();}
!{var explanation = shown.email().loss().bounce().explanation();}
!{var booking = visit.host().bookingOf(mail);}
!{var refresh = shown.refreshLink();}
<p class="panel bad banner" id="offline" role="alert" hidden>${words.text("console.offline")}</p>
<div class="stack loose" id="email" hx-get="${refresh}" hx-trigger="${refresh == null ? null : "every 3s"}" hx-select="#email" hx-swap="outerHTML">
  @if(shown.isPaused())@template.outbox.paused(visit = visit)@endif
  <a class="back" href="${visit.link("/mails")}${visit.search().queryString()}">@template.outbox.icon(name = "left")${words.text("console.mails")}</a>
  <div class="stack tight"><p>@template.outbox.state(words = words, email = shown.email())</p>
    <h1>${shown.subject() != null ? shown.subject() : words.title(mail.kind())}</h1>
    <p>${words.text("mail.to", name == null || name.isEmpty() ? mail.recipient() : name + ", " + mail.recipient())}</p></div>
  @if(!advice.isEmpty())
    <section class="panel stack tight" id="advice"><h2>${words.text("advice")}</h2>
      @for(String line : advice)<p>${line}</p>@endfor
      @if(shown.suppression() != null)<p><a href="${shown.linkToSuppression()}">${words.text("console.suppressions.one")}</a></p>@endif
    </section>
  @endif
  @if(visit.mayChange() && isUnfinished)
    <form class="line" method="post">@template.outbox.hidden(visit = visit)@template.outbox.searchfields(visit = visit)
      @if(shown.requeueAction().isPresent())
        @template.outbox.twice(shown = shown)
        <button class="go" name="do" value="${shown.requeueAction().get()}">${words.text("mail." + shown.requeueAction().get())}</button>
      @endif
      @if(shown.offersDiscard())
        <input type="hidden" name="ask" value="true">
        <button class="danger" name="do" value="discard" formnovalidate>${words.text("mail.discard")}</button>
      @endif
    </form>
  @endif
  @template.outbox.copies(shown = shown)
  <div class="pair">
    <div class="stack airy">
      <section class="stack"><h2>${words.text("mail.story")}</h2>
        <ol class="steps">
          @if(shown.email().loss().isDismissedLoss())
            <li class="off">@template.outbox.icon(name = "user")<strong>${words.text("mail.dismissed")}</strong> <span class="soft small">${words.timeWithSeconds(shown.email().loss().dismissedAt())}</span></li>
          @endif
          @if(mail.bounce() != null)
            <li class="bad">@template.outbox.icon(name = "alert")<strong>${shown.bounceTitle()}</strong>
              <span class="soft small">${words.timeWithSeconds(mail.bounce().at())}</span>
              @if(failure != null)<pre>${failure}</pre>@elseif(explanation != null)<pre id="explanation">${explanation}</pre>@elseif(mail.bounce().status() != null)<pre>${mail.bounce().status()}</pre>@endif</li>
          @endif
          @if(delivery != null && delivery.deliveredAt() != null)
            <li class="ok">@template.outbox.icon(name = "ok")<strong>${words.text("mail.delivered")}</strong> <span class="soft small">${words.timeWithSeconds(delivery.deliveredAt())}</span></li>
          @endif
          @template.outbox.attempts(words = words, attempts = shown.attempts(true))
          @if(act != null)
            <li class="off">@template.outbox.icon(name = "user")<strong>@template.outbox.act(words = words, act = act)</strong> <span class="soft small">${words.timeWithSeconds(act.at())}</span></li>
          @endif
          @template.outbox.attempts(words = words, attempts = shown.attempts(false))
          <li class="off">@template.outbox.icon(name = "mail")<strong>${words.text("attempt.written")}</strong> <span class="soft small">${words.timeWithSeconds(mail.enqueuedAt())}</span></li>
      </ol></section>
      <section class="stack"><h2>${words.text("mail.facts")}</h2><dl class="facts">
        @if(shown.subject() != null)
          <div><dt>${words.text("console.kind")}</dt><dd>${mail.kind()}</dd></div>
        @endif
        @if(mail.referenceText() != null)
          <div><dt>${words.text("mail.reference")}</dt><dd>${mail.referenceText()}</dd></div>
        @elseif(booking != null)
          <div><dt>${words.text("mail.booking")}</dt><dd><a href="${booking}">${words.text("mail.booking.open")}</a></dd></div>
        @endif
        @if(mail.nextAttemptAt() != null)
          <div><dt>${words.text("mail.next")}</dt><dd>${words.dayAndClock(mail.nextAttemptAt())}</dd></div>
        @endif
        @if(mail.uncertain())
          <div><dt>${words.text("mail.uncertain")}</dt><dd>${words.text("mail.uncertain.text")}</dd></div>
        @endif
        @if(delivery != null)
          <div><dt>${words.text("mail.provider")}</dt><dd>${delivery.provider()}</dd></div>
          @if(delivery.providerId() != null)
            <div><dt>${words.text("mail.provider.id")}</dt><dd><code>${delivery.providerId()}</code></dd></div>
          @endif
        @endif
        <div><dt>${words.text("mail.id")}</dt><dd><code>${mail.id().toString()}</code></dd></div></dl></section>
    </div>
    <section class="stack"><h2>${words.text("mail.preview")}</h2>
      @if(shown.resend().keptUntil() != null)<p class="soft small">${words.text("mail.keptUntil", words.dayAndClock(shown.resend().keptUntil()))}</p>@endif
      @if(shown.message() != null)@template.outbox.message(words = words, facts = shown.message(), downloads = null)@endif
      @if(shown.hidesContents())
        <p class="soft">${words.text("mail.hidden")}</p>
      @elseif(isUnfinished || shown.resend().whyNoContents() == null)
        <iframe class="mail" src="${visit.link("/mails")}/${mail.id().toString()}/preview" title="${words.text("mail.preview")}" sandbox="allow-popups allow-popups-to-escape-sandbox"></iframe>
      @elseif(shown.email().wasCaptured())
        <p><a href="${visit.link("/inbox")}/${mail.id().toString()}">${words.text("mail.captured")}</a></p>
      @else
        <p class="soft">${words.text(EmailPage.keyOfMissingContents(shown.resend().whyNoContents()))}</p>
      @endif
    </section>
  </div>
</div>
