@import dev.bookpost.application.studio.demo.Step
@import dev.bookpost.http.studio.pages.demo.TourPage
@param TourPage tour
!{var page = tour.page();}
!{var done = tour.done().size();}
!{var title = tour.isFinished() ? "tour.finished" : "tour.title";}
!{var language = page.text("other.language.code");}
@template.layout(page = page, title = page.text("demo.tour"), withHeader = false, content = @`
  <form class="tour stack airy" method="post" action="${page.base()}/demo">
    <div class="pair">
      <div class="stack loose">
        <div class="stack">
          <p class="line"><span class="demo-step">${page.text("tour.length")}</span><a class="end small" href="${page.inOtherLanguage()}" lang="${language}" hreflang="${language}">${page.text("other.language")}</a></p>
          <h1>${page.text(title)}</h1>
          <p class="tour-lead soft">${page.text(title + ".text")}</p>
        </div>
        <p><button class="demo-next" id="demo-next" name="do" value="${tour.next().name()}">${page.text(tour.isFinished() ? "tour.again" : done == 0 ? "tour.start" : "tour.do." + tour.next())}@template.icon(name = "right")</button></p>
      </div>
      <figure class="tour-flow">
        <div class="tour-commit">
          <p class="demo-step">${page.text("tour.flow.transaction")}</p>
          <p class="tour-box">@template.icon(name = "cal")${page.text("tour.flow.booking")}</p>
          <p class="tour-box">@template.icon(name = "mail")${page.text("tour.flow.email")}</p>
        </div>
        <p class="tour-arrow">${page.text("tour.flow.retry")}</p>
        <p class="tour-box">@template.icon(name = "ok")${page.text("tour.flow.server")}</p>
      </figure>
    </div>
    <ol class="tour-steps">
      @for(int i = 0; i < Step.tour().size(); i++)
        !{var key = "tour." + Step.tour().get(i);}
        <li class="${i < done ? "ok" : null}" aria-current="${i == done ? "step" : null}">
          <h2>${page.text(key)}</h2>
          <p class="soft">${page.text(key + ".text")}</p>
          @if(i < done)<p class="state small">@template.icon(name = "ok")${page.text(key + ".done", tour.done().get(i).copies())}</p>@endif
        </li>
      @endfor
    </ol>
    <section class="split" id="failures">
      <div class="stack tight"><h2>${page.text("failures")}</h2><p class="soft">${page.text("failures.text")}</p></div>
      <ul class="rows">
        @for(var failure : Step.failures())
          <li>
            <div>
              <h3 id="${failure.name()}">${page.text("failure." + failure)}</h3><p class="soft small">${page.text("failure." + failure + ".text")}</p>
              @template.demofacts(page = page, progress = tour.resultOf(failure))
            </div>
            <button class="small-btn" name="do" value="${failure.name()}" aria-describedby="${failure.name()}">${page.text("failure.try")}</button>
          </li>
        @endfor
      </ul>
    </section>
  </form>
`)
