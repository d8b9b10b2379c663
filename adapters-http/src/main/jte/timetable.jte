@import dev.bookpost.http.studio.pages.LinkPreview
@import dev.bookpost.http.studio.pages.desk.TimetablePages
@param TimetablePages.View view
!{var page = view.page();}
!{var times = page.times(page.studio().zone());}
@template.layout(page = page, title = page.text("timetable"), preview = page.isOfStudio() ? null : LinkPreview.of(page, page.text("timetable")), content = @`
  <div class="stack loose">
    <div class="line">
      <h1>${page.text("timetable")}</h1>
      @if(page.isOfStudio())<a class="btn end" href="${page.base()}/studio/calendars">${page.text("feeds")}</a>@endif
    </div>
    <div class="line">
      @template.arrows(previous = view.weekLink(-1), previousLabel = page.text("resource.earlier"),
          next = view.weekLink(1), nextLabel = page.text("resource.later"))
      <h2>${page.withYear(times.days(view.first(), view.days().getLast()), view.first())}</h2>
    </div>
    <div class="timetable">
      @for(var day : view.days())
        <section class="stack tight">
          <h3>${times.format("day.column", day)}</h3>
          @for(var entry : view.on(day))
            <a class="lesson ${entry.tone()}" href="${view.link(entry)}" target="${entry.link() == null ? null : page.linkTarget()}">
              <strong>${view.timeOn(day, entry)}</strong>
              <span>${page.text(entry.resource().name())}</span>
              <span class="soft">${page.join(entry.teacher(), entry.resource().requirements().room())}</span>
              <b>${entry.status()}</b>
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
