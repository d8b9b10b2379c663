@import dev.bookpost.http.studio.pages.desk.MonthPage
@param MonthPage.View view
!{var page = view.page();}
!{var times = page.times(page.studio().zone());}
!{var total = view.report().total();}
!{var month = view.month();}
@template.layout(page = page, title = times.format("month.title", month), content = @`
  <div class="stack loose">
    <div class="line">
      @template.arrows(previous = "?month=" + month.minusMonths(1), previousLabel = page.text("month.previous"),
          next = "?month=" + month.plusMonths(1), nextLabel = page.text("month.next"))
      <h1>${times.format("month.title", month)}</h1>
      <a class="btn end" href="${view.exportLink()}">${page.text("export.bookings")}</a>
    </div>
    <dl class="stats">
      <div><dt>${page.text("month.bookings")}</dt><dd>${page.text("number", total.bookings())}</dd></div>
      <div><dt>${page.text("month.occupancy")}</dt><dd>${total.occupancy()}%</dd></div>
      <div><dt>${page.text("month.noShows")}</dt><dd>${total.noShows()}</dd></div>
      <div><dt>${page.text("month.late")}</dt><dd>${total.lateCancellations()}</dd></div>
    </dl>
    <figure class="chart stack tight">
      <figcaption class="soft small" id="chart">${page.text("month.chart", view.peak())}</figcaption>
      <svg viewBox="0 0 ${month.lengthOfMonth() * 10} 100" preserveAspectRatio="none" role="img" aria-labelledby="chart">
        <path class="sent" d="${view.bars(day -> day.bookings())}"/>
        <path class="failed" d="${view.bars(day -> day.noShows())}"/>
      </svg>
      <div class="dates" aria-hidden="true">
        @for(var day : view.report().days())<span>${day.date().getDayOfMonth()}</span>@endfor
      </div>
    </figure>
    <table class="figures">
      <thead>
        <tr>
          <th>${page.text("name")}</th><th>${page.text("month.bookings")}</th><th>${page.text("month.occupancy")}</th>
          <th>${page.text("month.noShows")}</th><th class="opt">${page.text("month.late")}</th>
        </tr>
      </thead>
      <tbody>
        @for(var row : view.report().resources())
          <tr>
            <th scope="row">${view.name(row)}</th><td>${row.figures().bookings()}</td><td>${row.figures().occupancy()}%</td>
            <td>${row.figures().noShows()}</td><td class="opt">${row.figures().lateCancellations()}</td>
          </tr>
        @endfor
      </tbody>
    </table>
    <p class="soft small">${page.text("month.hint")} ${page.text("month.overlap")}</p>
  </div>
`)
