@param TimetablePages.View view
!{var page = view.page();}
!{var times = page.times(page.studio().zone());}
@template.layout(page = page, title = page.text("timetable"), content = @`
  <div class="stack loose">
    <div class="line">
      <h1>${page.text("timetable")}</h1>
      @if(page.isOfStudio())<a class="btn end" href="${page.base()}/studio/calendars">${page.text("feeds")}</a>@endif
    </div>
    <div class="line">
      @template.arrows(previous = "?week=" + view.first().minusWeeks(1), previousLabel = page.text("resource.earlier"),
          next = "?week=" + view.first().plusWeeks(1), nextLabel = page.text("resource.later"))
      <h2>${times.days(view.first(), view.days().getLast())}</h2>
    </div>
    <div class="timetable">
      @for(var day : view.days())
        <section class="stack tight">
          <h3>${times.format("day.column", day)}</h3>
          @for(var time : view.offScheduleOn(day))
            <a class="lesson wait" href="${page.base()}${ClassListPage.path(time.resource().id(), time.slot())}">
              <strong>${times.span(time.slot())}</strong>
              <span>${page.text(time.resource().name())}</span>
              <b>${page.text("timetable.offSchedule", time.bookings())}</b>
            </a>
          @endfor
          @for(var lesson : view.on(day))
            <a class="lesson ${view.tone(lesson)}" href="${view.link(lesson)}">
              <strong>${times.span(lesson.slot())}</strong>
              <span>${page.text(lesson.resource().name())}</span>
              <span class="soft">${view.teacher(lesson)}</span>
              <span class="soft">${lesson.resource().requirements().room()}</span>
              <b>${view.seats(lesson)}</b>
            </a>
          @else
            <p class="soft small">${page.text("timetable.none")}</p>
          @endfor
        </section>
      @endfor
    </div>
    <p class="soft small">
      ${page.text("resource.zone", times.place())} @if(page.isOfStudio())${page.text("timetable.hint")}@endif
    </p>
  </div>
`)
