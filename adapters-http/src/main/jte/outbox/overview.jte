@import dev.bookpost.http.outbox.console.overview.OverviewPage
@import java.util.List

@param OverviewPage overview
!{var visit = overview.visit();}
!{var words = visit.words();}
!{var figures = overview.figures();}
!{var now = figures.now();}
!{var stats = now.stats();}
!{var panel = overview.panel();}
!{var chart = overview.chart();}
!{var losses = overview.losses();}
!{var open = figures.losses().open();}
!{var leadingLoss = panel.leadingLoss();}
!{var setAside = figures.setAside().orElse(null);}
!{var advice = panel.advice().orElse(null);}
<div class="stack airy">
  <p class="panel bad" id="offline" role="alert" hidden>${words.text("console.offline")}</p>
  <div class="stack airy" id="overview" hx-get="${visit.home()}" hx-trigger="every 3s" hx-select="#overview" hx-swap="outerHTML">
    <div class="stack loose">
      <div class="line">@template.outbox.nav(visit = visit, current = "")
        @if(visit.mayChange())
          <form class="line end" method="post" action="${visit.home()}">@template.outbox.hidden(visit = visit)
            @if(visit.host().testFields().isEmpty())
              <button class="small-btn" id="test" formaction="${visit.link("/relay")}">${words.text("relay.test")}</button>
            @else
              <a class="btn small-btn" id="test" href="${visit.link("/relay")}">${words.text("relay.test")}</a>
            @endif
            @if(!stats.paused())<button class="small-btn" id="pause" name="do" value="pause">${words.text("console.pause")}</button>@endif
          </form>
        @endif
      </div>
      @if(overview.needsPauseBanner())@template.outbox.paused(visit = visit)@endif
      @if(overview.capturesAll() || figures.captures() > 0)
        <section class="panel wait stack" id="captures"><p class="state">@template.outbox.icon(name = "alert")${words.text(overview.capturesAll() ? "console.captures.all" : "console.captures")}</p>
          <p>${words.text("console.captures.count", words.number(figures.captures()))}</p>
          <p>${words.text("console.captures.do")}</p>
          <p><a href="${visit.link("/inbox")}">${words.text("console.inbox.open")}</a></p>
        </section>
      @endif
      <div class="panel ${panel.tone()} stack"><p class="state">@template.outbox.icon(name = panel.isAllWell() ? "ok" : "alert")${words.text(panel.summaryKey())}</p>
        @if(panel.showsDelayed())
          <h1>${words.text("flow.delayed", words.number(figures.delayed().count()), figures.delayed().count())}</h1>
          <pre>${figures.delayed().reply()}</pre>
          <p>${advice}</p>
        @elseif(leadingLoss.isPresent())
          <h1><a id="loss" href="${leadingLoss.get().link()}">${leadingLoss.get().text()}</a></h1>
        @else
          <h1>${panel.headline()}</h1>
        @endif
        @if(advice != null && !panel.showsDelayed())
          @if(panel.showsLastError())
            <pre>${visit.reply(stats.relay().lastError())}</pre>
          @endif
          <p>${words.text("flow.waiting", words.number(now.waiting()), now.waiting())} ${advice}</p>
        @endif
        @if(panel.warnsAgainstRestart())
          <p id="unrecorded"><strong>${words.text("flow.unrecorded")}</strong> ${words.text("flow.unrecorded.why")}</p>
        @endif
        @if(setAside != null)
          <p>${words.text("console.restored", words.recent(setAside.restoredAt()))} <a id="restored" href="${losses.restored(setAside).link()}">${words.text("console.restored.review")}</a></p>
        @endif
        @if(!losses.recent().isEmpty())
          <div id="losses"><p><strong>${words.text("flow.lost")}</strong></p>!{int number = 0;}@for(var line : losses.recent())<p>@if(line.link() == null)${line.text()}@else<a id="loss-${++number}" href="${line.link()}">${line.text()}</a>@endif</p>@endfor</div>
        @endif
        @for(String note : overview.notes())
          <p>${note}</p>
        @endfor
        @if(panel.offersRetry())
          !{var action = stats.paused() ? "resume" : "retry";}
          <form method="post" action="${visit.home()}">@template.outbox.hidden(visit = visit)<button class="go" id="${action}" name="do" value="${action}">${words.text("console." + action)}</button></form>
        @endif
      </div>
      @for(var origin : figures.origins().origins())
        <section class="panel wait stack origin"><p class="state">@template.outbox.icon(name = "alert")${words.text(origin.isRunning() ? "origin.failing" : "origin.stopped")}</p>
          <pre>${origin.description()}</pre>
          <p>${words.text("origin.emails", words.number(origin.emails()), origin.emails())} ${words.text(origin.isRunning() ? "origin.failing.do" : "origin.stopped.do")}</p>
          @if(visit.mayChange())<p><a class="btn" id="hand-over-${origin.id()}" href="${visit.link("/hand-over")}?from=${origin.id()}">${words.text("origin.handOver")}</a></p>@endif
        </section>
      @endfor
      @if(figures.alertsFailingSince().isPresent())
        <section class="panel wait stack" id="failing-alerts"><p class="state">@template.outbox.icon(name = "alert")${words.text("alert.failing")}</p>
          <h2>${words.text("alert.failing.since", words.recent(figures.alertsFailingSince().get()))}</h2>
          <p>${words.text("alert.failing.do")}</p>
        </section>
      @endif
      @for(var webhook : overview.refusingWebhooks())
        <section class="panel wait stack" id="webhook-${webhook.provider().id()}"><p class="state">@template.outbox.icon(name = "alert")${words.text("console.webhook")}</p>
          <h2>${words.text("console.webhook.refused", webhook.provider().title())}</h2>
          <p>${words.text("console.webhook.do", webhook.provider().title(), webhook.setting(), words.recent(webhook.refusedAt()))}</p>
        </section>
      @endfor
      @if(figures.mailboxFailure().isPresent())
        !{var failure = figures.mailboxFailure().get();}
        <section class="panel wait stack" id="mailbox"><p class="state">@template.outbox.icon(name = "alert")${words.text("console.mailbox")}</p>
          <h2>${words.text("console.mailbox.since", words.recent(failure.since()))}</h2>
          <pre>${failure.error()}</pre>
          <p>${words.text("console.mailbox.do")}</p>
        </section>
      @endif
    </div>
    !{var tasks = overview.tasks();}
    !{var dead = tasks.dead();}
    @if(!dead.isEmpty())
      <section class="stack" id="reasons"><div class="line"><h2>${words.text("console.reasons")}</h2><span class="soft small end">${words.text("console.stopped")}</span></div>
        @template.outbox.causes(tasks = tasks, rows = dead)
      </section>
    @endif
    @if(!open.undelivered().isEmpty())
      <section class="stack" id="causes"><div class="line"><h2>${words.text("console.causes")}</h2><span class="soft small end">${words.text("console.causes.open")}</span></div>
        @if(open.isCut())<p class="panel wait">${words.text("console.causes.cut")}</p>@endif
        @template.outbox.causes(tasks = tasks, rows = tasks.undelivered())
      </section>
    @endif
    @if(figures.providers().size() > 1)
      @template.outbox.providers(words = words, providers = figures.providers())
    @endif
    <dl class="stats"><div><dt>${words.text("console.waiting")}</dt><dd>${words.number(now.waiting())}</dd>@if(overview.hasScheduled())<dd class="remark">${words.text("console.waiting.means")}</dd>@endif</div><div><dt>${words.text("console.oldest")}</dt><dd>${words.duration(now.oldestSeconds())}</dd></div><div><dt>${words.text("console.retried")}</dt><dd>${words.number(now.retrying())}</dd></div><div><dt>${words.text("console.dead")}</dt><dd><a id="dead" href="${visit.link("/mails")}?state=DEAD">${words.number(stats.dead())}</a></dd></div><div><dt>${words.text("group.UNDELIVERED")}</dt><dd><a id="undelivered" href="${visit.link("/mails")}?state=UNDELIVERED">${overview.seesBounces() || open.undeliveredCount() > 0 ? words.number(open.undeliveredCount()) : words.text("console.bounces.unknown")}</a></dd></div></dl>
    @if(overview.whyBouncesAreUnknown().isPresent())
      <p class="soft" id="no-bounces">${overview.whyBouncesAreUnknown().get()}</p>
    @endif
    <figure class="chart stack tight">
      <figcaption class="line"><h2>${words.text("console.minutes")}</h2><span class="soft small end">${words.text("console.chart", chart.peak())}</span></figcaption>
      <svg viewBox="0 0 240 100" preserveAspectRatio="none" role="img" aria-label="${words.text("console.chart", chart.peak())}"><path class="sent" d="${chart.bars(false)}"/><path class="failed" d="${chart.bars(true)}"/></svg>
      <p class="scale" aria-hidden="true">@for(int minutes : List.of(60, 40, 20, 0))<span>${words.clock(words.now().minusSeconds(60 * minutes))}</span>@endfor</p>
    </figure>
    @if(!now.delivery().recentBounces().isEmpty())
      <section class="stack"><div class="line"><h2>${words.text("console.bounces")}</h2><span class="soft small end">${words.text("console.bounces.means")}</span></div>
        <ul class="rows">
          @for(var email : now.delivery().recentBounces())
            <li>
              <div><a href="${visit.link("/mails")}/${email.id().toString()}">${email.recipient()}</a>
                <p class="soft small">${figures.notSent().contains(email.id()) ? words.text("mail.failed") : words.bounce(email.bounce())}</p></div>
              <span class="soft small">${words.recent(email.bounce().at())}</span>
            </li>
          @endfor
        </ul></section>
    @endif
  </div>
  <div class="line" id="alerts">
    @if(figures.alertsFailingSince().isEmpty())<p class="soft">${words.text(visit.host().alerts().isPresent() ? "console.alerts" : "console.alerts.none")}</p>@endif
    @if(overview.offersTestAlert())
      <form method="post" action="${visit.link("/alerts")}">@template.outbox.hidden(visit = visit)<button class="small-btn" id="test-alert">${words.text("alert.test")}</button></form>
    @endif
  </div>
  @if(!overview.acts().isEmpty())
    <section class="stack"><h2>${words.text("console.acts")}</h2>
      <ul class="rows">
        @for(var act : overview.acts())
          <li><div>@template.outbox.act(words = words, act = act)</div><span class="soft small">${words.recent(act.at())}</span></li>
        @endfor
      </ul></section>
  @endif
</div>
