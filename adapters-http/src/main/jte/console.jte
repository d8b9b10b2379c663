@import dev.bookpost.domain.outbox.MailFlow
@import dev.bookpost.http.pages.ConsolePages.Overview
@import java.util.List
@param Overview overview
!{var page = overview.page();}
!{var now = overview.now();}
!{var stats = now.stats();}
!{var flow = overview.flow();}
!{var flows = flow == MailFlow.FLOWING;}
!{var times = page.times(page.studio().zone());}
!{var relaySince = stats.relay().since();}
@template.layout(page = page, title = page.text("nav.console"), live = true, script = "live.js", content = @`
  <div class="stack airy">
    <p class="panel bad" id="offline" role="alert" hidden>${page.text("console.offline")}</p>
    <div class="stack airy" id="overview" hx-get="${page.base()}/console" hx-trigger="every 3s" hx-select="#overview" hx-swap="outerHTML">
      <div class="stack loose">
        <div class="line">@template.consolenav(page = page, overview = true)
          @if(page.isForOperator())
            <form class="line end" method="post" action="${page.base()}/console">
              <button class="small-btn" id="test" formaction="${page.base()}/console/relay">${page.text("relay.test")}</button>
              @if(!stats.paused())<button class="small-btn" id="pause" name="do" value="pause">${page.text("console.pause")}</button>@endif
            </form>
          @endif
        </div>
        @if(overview.capturesAll() || overview.captures() > 0)
          <section class="panel wait stack" id="captures"><p class="state">@template.icon(name = "alert")${page.text(overview.capturesAll() ? "console.captures.all" : "console.captures")}</p>
            <p>${page.text("console.captures.count", page.number(overview.captures()))}</p>
            <p>${page.text("console.captures.do")}</p>
          </section>
        @endif
        <div class="panel ${overview.tone()} stack"><p class="state">@template.icon(name = flows && !overview.usesFallback() ? "ok" : "alert")${overview.summary()}</p>
          <h1>${page.text("flow." + flow, page.number(now.sent()), page.duration(now.slowestSeconds()), relaySince == null ? "" : times.recent(relaySince, page.now()))}</h1>
          @if(!flows)
            @if(stats.relay().lastError() != null && flow != MailFlow.PAUSED && flow != MailFlow.NO_DISPATCHER)
              <pre>${stats.relay().lastError()}</pre>
            @endif
            <p>${page.text("flow.waiting", page.number(now.waiting()), now.waiting())} ${page.text("flow." + flow + ".do")}</p>
          @endif
          @for(String note : overview.notes())
            <p>${note}</p>
          @endfor
          @if(overview.offersRetry())
            <form method="post" action="${page.base()}/console"><button class="go" id="resume" name="do" value="resume">${page.text(stats.paused() ? "console.resume" : "console.retry")}</button></form>
          @endif
        </div>
        @if(overview.mailboxFailure().isPresent())
          !{var failure = overview.mailboxFailure().get();}
          <section class="panel wait stack" id="mailbox"><p class="state">@template.icon(name = "alert")${page.text("console.mailbox")}</p>
            <h2>${page.text("console.mailbox.since", times.recent(failure.since(), page.now()))}</h2>
            <pre>${failure.error()}</pre>
            <p>${page.text("console.mailbox.do")}</p>
          </section>
        @endif
      </div>
      @if(overview.providers().size() > 1)
        @template.providers(page = page, providers = overview.providers())
      @endif
      <dl class="stats"><div><dt>${page.text("console.waiting")}</dt><dd>${page.number(now.waiting())}</dd></div><div><dt>${page.text("console.oldest")}</dt><dd>${page.duration(now.oldestSeconds())}</dd></div><div><dt>${page.text("console.retried")}</dt><dd>${page.number(now.retrying())}</dd></div><div><dt>${page.text("console.dead")}</dt><dd>${page.number(stats.dead())}</dd></div></dl>
      <figure class="chart stack tight">
        <figcaption class="line"><h2>${page.text("console.minutes")}</h2><span class="soft small end">${page.text("console.chart", overview.most())}</span></figcaption>
        <svg viewBox="0 0 240 100" preserveAspectRatio="none" role="img" aria-label="${page.text("console.chart", overview.most())}"><path class="sent" d="${overview.bars(false)}"/><path class="failed" d="${overview.bars(true)}"/></svg>
        <p class="scale" aria-hidden="true">@for(int minutes : List.of(60, 40, 20, 0))<span>${times.clock(page.now().minusSeconds(60 * minutes))}</span>@endfor</p>
      </figure>
      @if(!now.delivery().recentBounces().isEmpty())
        <section class="stack"><h2>${page.text("console.bounces")}</h2>
          <ul class="rows">
            @for(var email : now.delivery().recentBounces())
              <li>
                <div><a href="${page.base()}/console/mails/${email.id().toString()}">${email.recipient()}</a>
                  <p class="soft small">${page.text(overview.notSent().contains(email.id()) ? "mail.failed" : "bounce." + email.bounce().type())}</p></div>
                <span class="soft small">${times.recent(email.bounce().at(), page.now())}</span>
              </li>
            @endfor
          </ul></section>
      @endif
      @if(!now.dead().isEmpty())
        <section class="stack"><div class="line"><h2>${page.text("console.reasons")}</h2><span class="soft small end">${page.text("console.stopped")}</span></div>
          <form method="post" action="${page.base()}/console/check"><input type="hidden" name="do" value="requeue-all"><table>
            <thead><tr><th scope="col">${page.text("console.reason")}</th><th scope="col" class="num">${page.text("console.mails")}</th><th scope="col" class="opt">${page.text("console.last")}</th>@if(page.isForOperator())<th scope="col"><span class="hide">${page.text("console.action")}</span></th>@endif</tr></thead>
            <tbody>
              @for(var group : now.dead())
                <tr><td><a id="dead-${group.reason().name()}" href="${page.base()}/console/mails?state=DEAD">${page.text("reason." + group.reason())}</a>@if(group.reply() != null)<small>${group.reply()}</small>@endif</td><td class="num">${page.number(group.mails())}</td><td class="opt">${times.near(group.latest(), page.now())}</td>@if(page.isForOperator())<td class="num"><button class="small-btn" id="requeue-${group.reason().name()}" name="reason" value="${group.reason().name()}" aria-label="${page.text("console.requeue.all")}: ${page.text("reason." + group.reason())}">${page.text("console.requeue.all")}</button></td>@endif</tr>
              @endfor
          </tbody></table></form></section>
      @endif
    </div>
    @if(!overview.acts().isEmpty())
      <section class="stack"><h2>${page.text("console.acts")}</h2>
        <ul class="rows">
          @for(var act : overview.acts())
            <li><div>@template.act(page = page, act = act)</div><span class="soft small">${times.recent(act.at(), page.now())}</span></li>
          @endfor
        </ul></section>
    @endif
  </div>
`)
