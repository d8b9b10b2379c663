@import dev.bookpost.application.studio.demo.Step
@import dev.bookpost.http.studio.pages.demo.DemoBar
@param DemoBar bar
!{var page = bar.page();}
!{var base = page.base();}
!{var progress = bar.progress();}
<aside class="demo" lang="${page.texts().locale().getLanguage()}" aria-label="${page.text("demo")}" aria-live="polite">
  <div id="demo" hx-get="${bar.refreshLink()}" hx-trigger="${bar.refreshLink() == null ? null : "every 1s"}" hx-select="#demo" hx-swap="outerHTML">
    <form class="demo-bar" method="post" action="${base}/demo">
      <b>${page.text("demo")}</b>
      <nav aria-label="${page.text("demo")}">
        <a id="demo-tour" href="${base}/demo" aria-current="${bar.current("/demo")}">${page.text("demo.tour")}</a>
        <a id="demo-inbox" href="${base}/inbox" aria-current="${bar.current("/inbox")}">${page.text("demo.inbox")}</a>
        <button id="demo-console" name="do" value="console" aria-current="${bar.current("/console")}">${page.text("demo.console")}</button>
        <a id="demo-api" href="${base}/docs" aria-current="${bar.current("/docs")}">${page.text("demo.api")}</a>
      </nav>
      <span class="demo-server" data-status="${bar.server().name()}">${page.text("demo.server." + bar.server())}</span>
      <span class="demo-who" role="group" aria-label="${page.text("demo.who")}">
        <button id="demo-member" name="do" value="member" aria-current="${page.member().isPresent() && !page.isForStaff() ? "true" : null}">${page.text("demo.member")}</button>
        <button id="demo-owner" name="do" value="owner" aria-current="${page.isForOperator() ? "true" : null}">${page.text("demo.owner")}</button>
      </span>
    </form>
    @if(progress != null)
      !{var hint = bar.hint(progress);}
      !{var isFailure = progress.step().isFailure();}
      <form class="demo-hint" method="post" action="${base}/demo">
        <div>
          <p class="demo-step">${isFailure ? page.text("failure") : page.text("tour.step", Step.tour().indexOf(progress.step()) + 1, Step.tour().size())}</p>
          <p><strong>${page.text(hint.key(), progress.copies())}</strong></p>
          <p>${page.text(hint.key() + ".text")}</p>
          @template.demofacts(page = page, progress = progress)
          @if(progress.isUnderWay())<noscript><p><a href="">${page.text("tour.reload")}</a></p></noscript>@endif
        </div>
        <p class="line">
          @if(hint.action().equals("inbox"))
            <a class="btn demo-next" id="demo-next" href="${base}/inbox">${page.text("tour.do.inbox")}@template.icon(name = "right")</a>
          @elseif(!hint.action().isEmpty())
            <button class="demo-next" id="demo-next" name="do" value="${hint.action()}">${page.text(isFailure ? "failure.end" : "tour.do." + hint.action())}@template.icon(name = "right")</button>
          @endif
          @if(!isFailure && !hint.action().equals("end"))<button class="plain small" id="demo-leave" name="do" value="end">${page.text("tour.leave")}</button>@endif
        </p>
      </form>
    @endif
  </div>
</aside>
