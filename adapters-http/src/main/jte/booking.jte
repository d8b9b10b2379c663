@import dev.bookpost.application.studio.notice.CurrentDetails.Obstacle
@import dev.bookpost.http.studio.pages.Destination
@import dev.bookpost.http.studio.pages.Look
@import dev.bookpost.http.studio.pages.Reach
@import dev.bookpost.http.studio.pages.booking.BookingPages.Booked
@import dev.bookpost.http.studio.pages.booking.OwnCourseView
@import java.net.URLEncoder
@import java.nio.charset.StandardCharsets
@param Booked booked
!{var page = booked.page();}
!{var base = page.base();}
!{var booking = booked.booking();}
!{var id = booking.id().toString();}
!{var resource = booked.resource();}
!{var state = booking.state();}
!{var times = booked.times();}
!{var start = booking.slot().start();}
!{var summary = booked.summary();}
!{var cancelUntil = summary.policy().freeUntil();}
!{var status = booked.statusText(summary.policy().terms());}
!{var request = booked.canBeApproved() ? booked.seriesText() : "";}
!{var home = page.atHome(times, start);}
!{var live = booked.mails().stream().anyMatch(entry -> Look.of(entry.mail(), page.now()) == Look.ON_ITS_WAY);}
!{var own = booked.isOwn();}
!{var member = booked.member();}
!{var course = booked.course();}
@template.layout(page = page, title = own ? page.text("booking") : page.name(member), live = live, content = @`
  <div class="stack airy">
    <div class="stack loose">
      @if(!own)
        @template.back(page = page, start = start)
      @endif
      @template.done(form = booked.form())
      @if(booked.form().has("alreadyEmailed"))
        <p class="state wait" role="status">@template.icon(name = "alert")${page.text("booking.resend.already")}</p>
      @endif
      @template.problem(form = booked.form())
      <div class="panel pair ${booked.look().tone}">
        <div class="stack">
          <p>@template.state(booked = booked)</p>
          <h1 class="${state.isLive() ? "time" : "time was"}">${times.headline(start, page.now())}<br>${times.span(booking.slot())}</h1>
          <p><strong>${page.text(resource.name())}</strong><br>@if(course.isPresent())${course.get().position()}<br>@endif${page.join(times.belowHeadline(start, page.now()), page.text("zone", times.place()))}</p>
        </div>
        <dl class="facts">
          @if(!own)
            <div><dt>${page.text("group.member")}</dt><dd><a href="${page.link(member)}"><strong>${page.name(member)}</strong></a><br>${member.emailText()}<br>@template.phone(number = member.phone())</dd></div>
          @endif
          @if(state.isLive())
            !{var place = resource.place(page.texts().locale());}
            !{var address = page.letterhead().address();}
            @if(!(place + address).isEmpty())
              <div><dt>${page.text("mail.where")}</dt><dd>${place}@if(!place.isEmpty())<br>@endif${address}@if(!address.isEmpty())<br><a href="https://www.google.com/maps/search/?api=1&amp;query=${URLEncoder.encode(address, StandardCharsets.UTF_8)}">${page.text("booking.map")}</a>@endif</dd></div>
            @endif
            @if(!summary.teacher().isEmpty())
              <div><dt>${page.text("booking.teacher")}</dt><dd>${summary.teacher()}</dd></div>
            @endif
            @if(home.isPresent())
              <div><dt>${page.text("elsewhere", home.get().place())}</dt><dd>${home.get().dayAndSpan(booking.slot())}</dd></div>
            @endif
          @else
            <div><dt>${page.text("look." + booked.look())}</dt><dd>${times.near(state.fixedAt(), page.now())}</dd></div>
            @if(state.reason() != null)
              <div><dt>${page.text("mail.reason")}</dt><dd>${state.reason()}</dd></div>
            @endif
          @endif
        </dl>
      </div>
      @if(!status.isEmpty())
        !{var more = !own ? request : booked.look().isCalledOff() ? "" : summary.cost();}
        <div class="stack tight"><p>${status}</p>@if(!more.isEmpty())<p>${more}</p>@endif</div>
      @endif
      @for(var seat : booked.heldSeats())
        !{var deadline = seat.start().isBefore(start) ? seat.start() : start;}
        <p class="panel wait">${page.text("booking.held", times.moment(deadline, page.now()))}<br><a href="${base}${Destination.move(booking, seat)}"><strong>${page.dayAndSpan(times, seat)}</strong></a></p>
      @endfor
      @if(own)@template.unconfirmed(page = page)@endif
      !{var dates = OwnCourseView.of(booked).filter(OwnCourseView::hasOthers);}
      @if(dates.isPresent())@template.owncourse(view = dates.get())@endif
      @if(own && course.isPresent())@template.courserest(course = course.get())@endif
      @if(!own)@template.calls(page = page, filter = Reach.of(booking), back = "/bookings/" + id)@endif
      @template.attendance(booked = booked, target = base + "/bookings/" + id)
      @if(booked.canBeApproved())
        @template.decide(booked = booked)
      @endif
      <div class="line">
        @if(booked.canBeChanged())
          @if(own && booked.look() == Look.OFFERED)
            <form method="post" action="${base}/bookings/${id}"><button class="go" name="accept" value="1">${page.text("waitlist.accept")}</button></form>
          @endif
          @if(own && booked.look() == Look.CONFIRMED)
            <a class="btn go" href="${base}/bookings/${id}/calendar.ics">@template.icon(name = "cal")${page.text("booking.calendar")}</a>
          @endif
          @if(booked.offersChanges() && booked.canBeMoved())
            @template.movelink(booked = booked, css = "btn")
          @endif
          @if(booked.canChangeEnd())
            <a class="btn" href="${base}/bookings/${id}/end">${page.text("booking.end")}</a>
          @endif
          @if(booked.offersChanges() && (!booked.canBeApproved() || !request.isEmpty()))
            <a class="btn danger" href="${base}/bookings/${id}/cancel">${page.text(booked.look() == Look.OFFERED ? "waitlist.decline" : !request.isEmpty() ? "series.cancel.one" : "booking.cancel." + (own ? state.status() : "CONFIRMED"))}</a>
          @endif
        @elseif(own)
          !{var retry = booked.retryLink();}
          @if(retry.isPresent())<a class="btn go" href="${retry.get()}">${page.text("booking.retry")}</a>@endif
          <a class="${retry.isPresent() ? "btn" : "btn go"}" href="${base}/resources/${resource.id().toString()}">${page.text("booking-cancelled.button")}</a>
        @endif
      </div>
    </div>
    <div class="pair">
      <section class="stack"><h2>${page.text("booking.mails")}</h2>
        <ul class="steps" hx-get="${live ? base + "/bookings/" + id : null}" hx-trigger="every 2s" hx-select=".steps" hx-swap="outerHTML">
          @for(var entry : booked.mails())
            !{var mail = entry.mail();}
            !{var look = Look.of(mail, page.now());}
            !{var when = mail.finishedAt() != null ? times.recent(mail.finishedAt(), page.now()) : look == Look.LATER ? times.moment(mail.nextAttemptAt(), page.now()) : "";}
            <li class="${look.tone}">@template.icon(name = look.icon)<strong>${page.name(mail, ".name")}</strong>
              <p class="soft small">@if(entry.failure() != null)${page.text("look.REFUSED")}@elseif(mail.bounce() != null)${page.text("bounce." + mail.bounce().type())}.@elseif(entry.deliveredAt() != null)${page.text("look.DELIVERED", times.recent(entry.deliveredAt(), page.now()))}@else${page.text("look." + look, when)}@endif@if(own && look == Look.REFUSED) <a id="correct-${mail.id().toString()}" href="${base}/account#part-email">${page.text("booking.correct")}</a>@endif</p></li>
          @endfor
        </ul>
        @if(page.runsDesk())
          !{var obstacle = page.reach().obstacleToEmailing(booking, member);}
          @if(obstacle.isEmpty())
            <form method="post" action="${base}/bookings/${id}/resend">
              <input type="hidden" name="seenUpTo" value="${booked.latestEmail()}">
              <button class="small-btn">${page.text("booking.resend")}</button>
            </form>
          @elseif(obstacle.get() != Obstacle.ENDED)
            <p class="small">${page.text(obstacle.get().textKey())} <a href="${page.link(member)}">${page.text("booking.resend.member")}</a></p>
          @endif
        @endif
      </section>
      <section class="stack"><h2>${page.text("booking.about")}</h2>
        <dl class="facts">
          @if(!booked.attendanceText().isEmpty())
            <div><dt>${page.text("attendance")}</dt><dd>${booked.attendanceText()}</dd></div>
          @endif
          @if(!own && summary.pass().isPresent())
            <div><dt>${page.text("booking.pass")}</dt><dd>${summary.pass().get().describe(page.texts(), page.today())}</dd></div>
          @endif
          @if(!own && (resource.isClass() || resource.requirements().isShared()))
            <div><dt>${page.text("schedule")}</dt><dd><a href="${booked.classLink()}">${page.text("group.open")}</a></dd></div>
          @endif
          @if(!booking.note().isEmpty())
            <div><dt>${page.text("booking.note")}</dt><dd>${booking.note()}</dd></div>
          @endif
          @if(booked.look() == Look.CONFIRMED && start.isAfter(page.now()))
            <div><dt>${page.text("booking.free")}</dt><dd>${cancelUntil.isAfter(page.now()) ? page.text("until", times.moment(cancelUntil, page.now())) : page.text("cancel.late")}</dd></div>
          @endif
          <div><dt>${booked.creationText(summary.policy().terms())}</dt><dd>${times.near(booking.createdAt(), page.now())}</dd></div>
        </dl>
      </section>
    </div>
  </div>
`)
