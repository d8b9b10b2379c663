@import dev.bookpost.http.studio.pages.booking.SeriesPage
@param SeriesPage.View view
!{var form = view.form();}
!{var page = form.page();}
!{var times = page.times(view.resource().rules().zone());}
@template.screen(form = form, title = page.text("series"), script = "series.js", content = @`
  <div class="pair">
    @template.chosen(page = page, resource = view.resource(), slot = view.slot())
    <div class="stack loose">
      @if(!view.conflicts().isEmpty())
        <form class="panel wait stack" method="post">
          <strong role="alert">${page.text("series.conflicts")}</strong>
          <dl class="facts">
            @for(var conflict : view.conflicts())
              <div><dt>${page.withYear(times.format("day", conflict.date()), conflict.date())}</dt><dd>${view.reasonFor(conflict)}</dd></div>
            @endfor
          </dl>
          @if(view.available() > 0)
            @if(view.resource().requirements().pass())<p>${page.text("series.skip.visits", view.available())}</p>@endif
            <input type="hidden" name="weeks" value="${form.typed("weeks")}">
            <button class="go" name="skip" value="1">${page.text("series.skip", view.available())}</button>
          @endif
        </form>
      @endif
      <form class="stack" method="post">
        <p>${page.text("group.member")}: <strong>${view.member().name()}</strong></p>
        @template.input(form = form, id = "weeks", label = page.text("series.weeks"), type = "number", value = String.valueOf(view.suggestedWeeks()),
            hint = page.text("series.hint") + " " + view.days().seriesEnd())
        @if(view.resource().requirements().pass())
          <p><span id="visits" data-max="${view.maxWeeks()}" data-one="${page.text("series.visits.one", 1)}" data-many="${page.text("series.visits.many", "#")}">${view.visitsText()}</span> ${page.text("series.visits", view.visitsLeft())}</p>
        @endif
        <button class="${view.conflicts().isEmpty() ? "go" : null}">${page.text("series.book")}</button>
      </form>
    </div>
  </div>
`)
