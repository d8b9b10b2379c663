@import dev.bookpost.application.studio.desk.Agenda.Kind
@import dev.bookpost.http.studio.pages.ClassListLink
@import dev.bookpost.http.studio.pages.Reach
@import dev.bookpost.http.studio.pages.desk.DayPages.Day
@param Day day
!{var form = day.form();}
!{var page = form.page();}
!{var base = page.base();}
!{var times = page.times(page.studio().zone());}
!{var date = day.date();}
!{var hours = day.hours();}
!{var title = page.withYear(times.format("day", date), date);}
@template.layout(page = page, title = title, live = true, script = "calls.js", content = @`
  <div class="stack loose">
    <div class="line">
      <nav class="line" aria-label="${page.text("schedule.days")}"><a class="btn small-btn" href="?day=${date.minusDays(1).toString()}" aria-label="${page.text("schedule.before")}">@template.icon(name = "left")</a><a class="btn small-btn" href="?day=${date.plusDays(1).toString()}" aria-label="${page.text("schedule.after")}">@template.icon(name = "right")</a></nav>
      <h1>${title}</h1>
      @if(!date.equals(page.today()))<a class="btn small-btn" href="?">${page.text("today")}</a>@endif
      <form class="to-day"><input type="date" name="day" value="${date.toString()}" aria-label="${page.text("schedule.day")}"><button class="small-btn">${page.text("schedule.show")}</button></form>
      @if(page.runsDesk())
        <details class="end" id="new" open="${form.fields().containsKey("start") || form.has("member")}">
          <summary class="btn go">@template.icon(name = "plus")${page.text("schedule.new")}</summary>
          @template.call(day = day)
        </details>
      @endif
    </div>
    @template.done(form = form)
    <div id="calls">@template.calls(page = page, filter = Reach.anyTime(null), back = "/studio/day?day=" + date, unfolded = 2)</div>
    <section class="stack" id="requests">
      @if(!day.requests().shown().isEmpty())
        <h2>${day.requests().title()}</h2>
        @if(day.requests().hasMore())<p>${page.text("schedule.requests.more")}</p>@endif
        <div class="cards">
          @for(var card : day.requests().shown())
            !{var request = card.booked();}
            !{var booking = request.booking();}
            <div class="panel wait stack">
              <div><h3><a id="request-${booking.id().toString()}" href="${base}/bookings/${booking.id().toString()}">${page.name(request.member())}</a></h3><p>${times.near(booking.slot().start(), page.now())}<br>${page.text(request.resource().name())}, ${page.length(booking.slot().length().toMinutes())}</p>
                @if(!card.description().isEmpty())<p>${card.description()}</p>@endif
                @if(booking.details().offered())@template.state(booked = request, css = "small")<p>@template.phone(number = request.member().phone(), id = "phone-" + booking.id())</p>@endif
                <p class="soft small">@if(!booking.note().isEmpty())“${booking.note()}”<br>@endif${request.deadlineText()}</p></div>
              @if(request.canBeApproved())
                @template.decide(booked = request, query = "?day=" + date)
              @endif
            </div>
          @endfor
        </div>
      @endif
    </section>
    <section class="stack">
      <div class="line"><h2>${page.text("schedule")}</h2><span class="soft small end">${page.text("schedule.count", day.agendas().stream().mapToInt(agenda -> agenda.visits().size()).sum())}</span></div>
      <div id="classes" hx-get="" hx-trigger="every 60s" hx-vals='{"language": "${page.texts().locale().getLanguage()}"}' hx-select="#classes > *" hx-select-oob="#outage,#calls,#requests,#columns:innerHTML">
        @if(!day.classes().isEmpty())
          <ol class="classes">
            @for(var row : day.classes())
              <li><a id="${row.resource().id().toString()}-${row.slot().start().toString()}-${row.slot().length().toMinutes()}" class="${row.tone()}" href="${base}${ClassListLink.path(row.resource().id(), row.slot())}" aria-current="${row.isRunning(page.now()) ? "time" : null}">
                <span>${times.clock(row.slot().start())}</span> <b>${row.status()}</b> <strong>${page.text(row.resource().name())}</strong> <small>${row.details()}</small> <em>${row.notes()}</em>
              </a></li>
            @endfor
          </ol>
        @elseif(hours.isEmpty())
          <p>${page.text("resource.closed")}</p>
        @endif
      </div>
      @if(!hours.isEmpty())
        !{var from = hours.getFirst();}
        !{var to = hours.getLast().plusSeconds(3600);}
        <div class="sched" id="columns" tabindex="0" role="region" aria-label="${page.text("schedule.resources")}">
          @if(!page.now().isBefore(from) && page.now().isBefore(to))
            <div class="now ${day.height(from, page.now())}"></div>
          @endif
          <ul class="hours" aria-hidden="true">
            @for(var hour : hours)
              <li>${times.clock(hour)}</li>
            @endfor
          </ul>
          @for(var agenda : day.columns())
            !{var resource = agenda.resource();}
            <section><h3><a id="${resource.id().toString()}" href="${base}/studio/bookings?resource=${resource.id().toString()}&from=${agenda.day().start().toString()}&to=${agenda.day().end().toString()}">${page.text(resource.name())}</a><br><span class="soft small">${page.join(page.text(resource.location()), resource.requirements().teacher())}</span></h3>
              <ol>
                @for(var piece : agenda.pieces(from, to))
                  !{var height = day.height(piece.from(), piece.to());}
                  !{var id = resource.id() + "-" + piece.from();}
                  !{var current = piece.contains(page.now()) ? "time" : null;}
                  !{var cell = day.cell(agenda, piece);}
                  @if(piece.kind() == Kind.BOOKED)
                    <li class="${height}"><a id="${id}" href="${cell.link()}" class="${cell.tone()}" aria-current="${current}"><span>${times.clock(piece.from())}</span> <b>${cell.title()}</b>@if(cell.isFull())<b>${page.text("full")}</b>@endif<small>${cell.details()}</small></a></li>
                  @elseif(piece.kind() == Kind.CLOSED)
                    <li class="${height}"><a id="${id}" class="off"><span>${times.clock(piece.from())}</span> <b>${piece.reason() == null ? page.text("resource.closed") : piece.reason()}</b>@if(piece.to().isBefore(to))<small>${page.text("until", times.clock(piece.to()))}</small>@endif</a></li>
                  @elseif(piece.kind() == Kind.FREE)
                    <li class="free ${height}"><a id="${id}" href="${page.runsDesk() ? "?day=" + date + "&resource=" + resource.id() + "&start=" + piece.from().atZone(times.zone()).toLocalDateTime() + "#new" : null}">${page.text("schedule.free", times.clock(piece.from()), times.clock(piece.to()))}</a></li>
                  @else
                    <li class="gap ${height}${cell.isOutsideHours() ? " closed" : ""}"></li>
                  @endif
                @endfor
              </ol></section>
          @endfor
        </div>
      @endif
    </section>
  </div>
`)
