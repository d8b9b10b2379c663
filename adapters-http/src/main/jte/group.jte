@import dev.bookpost.http.studio.pages.Pages
@import dev.bookpost.http.studio.pages.desk.ClassList
@import dev.bookpost.http.studio.pages.desk.TeacherForm
@param ClassList group
!{var page = group.form().page();}
!{var resource = group.resource();}
!{var title = resource == null ? page.text("group.all") : page.text(resource.name());}
!{var times = page.times(resource == null ? page.studio().zone() : resource.rules().zone());}
@template.layout(page = page, title = title, live = group.offersAdding(), content = @`
  <div class="stack loose">
    <div class="stack">
      @template.back(page = page, start = group.span().start())
      <h1>${title}</h1>
      <p class="soft">@template.joined(one = page.dayAndSpan(times, group.span()), other = resource == null ? "" : page.join(page.text(resource.location()), group.teacher().name()))</p>
      <p><strong>${group.headCount()}</strong></p>
      @if(group.isCancelled())
        <p class="state off">@template.icon(name = "x")${page.text(resource != null && resource.isClass() ? "schedule.cancelled" : "resource.closed")}</p>
      @endif
      @template.done(form = group.form())
      @if(group.desk().withoutPass().isEmpty())@template.problem(form = group.form())@endif
      @if(group.form().typed("cancelled").matches("\\d{1,5}"))
        <p class="panel ok" role="status">${page.text("group.cancelled", Integer.valueOf(group.form().typed("cancelled")))}</p>
      @endif
    </div>
    !{var newTime = group.newTimeText();}
    @if(group.wasRescheduled())
      <p class="panel wait">${newTime.isEmpty() ? page.text("moves.title") + "." : newTime} <a href="${page.base()}/studio/resources/${resource.id().toString()}">${page.text("moves.open")}</a></p>
    @elseif(!newTime.isEmpty())
      <p class="panel wait">${newTime} ${page.text("group.moved.desk")}</p>
    @endif
    @if(group.closedBookings() > 0 && page.runsDesk())@template.closedoffer(group = group)@endif
    @if(!group.teacher().otherTimes().isEmpty())@template.teachertimes(group = group)@endif
    @template.calls(page = page, filter = group.filter(), back = group.path())
    @if(group.isRegisterClosed() && group.form().problem() == null)<p class="soft small">${page.text("group.register.closed")}</p>@endif
    @if(group.offersAdding())@template.classadd(group = group)@endif
    @if(group.rows().isEmpty())
      <p>${page.text("group.none")}</p>
    @else
      <table>
        <thead><tr><th class="attendee">${page.text("group.member")}</th><th>${page.text("group.state")}</th></tr></thead>
        <tbody>
          @for(var row : group.rows())
            !{var booked = row.booked();}
            !{var booking = booked.booking();}
            <tr id="booking-${booking.id().toString()}">
              <td>
                <a href="${page.base()}/bookings/${booking.id().toString()}">${page.name(booked.member())}</a>
                <small>${page.join(booking.slot().equals(group.span()) ? "" : times.near(booking.slot().start(), page.now()),
                    resource == null ? page.text(booked.resource().name()) : "")}</small>
                @if(!booked.member().hasEmail())<small>${page.text("group.noEmail")}</small>@endif
                <small>@template.phone(number = booked.member().phone())</small>
                @if(row.balance() != null)
                  <small>${row.balanceText()}</small>
                  @if(row.isRunningOut())
                    <a class="state wait small" href="${page.link(booked.member())}#passes">@template.icon(name = "alert")${page.text("pass.low")}</a>
                  @endif
                @endif
                @if(!booking.note().isEmpty())<p class="small note">“${booking.note()}”</p>@endif
              </td>
              <td>
                <div class="line">
                  <div>@template.state(booked = booked)<small>${booked.attendanceText()}</small></div>
                  @template.attendance(booked = booked)
                  @if(page.runsDesk() && booked.offersChanges())
                    <div class="line end row-links">
                      @if(booked.canBeMoved())
                        @template.movelink(booked = booked, label = page.text("booking.move") + ": " + page.name(booked.member()))
                      @endif
                      <a href="${page.base()}/bookings/${booking.id().toString()}/cancel"
                          aria-label="${page.text("booking.cancel.CONFIRMED")}: ${page.name(booked.member())}">${page.text("booking.cancel.CONFIRMED")}</a>
                    </div>
                  @endif
                </div>
              </td>
            </tr>
          @endfor
        </tbody>
      </table>
    @endif
    @if(group.roster().next() != null)
      <p><a class="btn" rel="next" href="${group.link()}&cursor=${Pages.encode(group.roster().next())}">${page.text("members.next")}</a></p>
    @endif
    @template.waitlist(page = page, waiting = group.waiting(), byName = true)
    <div class="pair">
      @if(group.isOpenLesson() && !group.teacher().name().isEmpty())
        <form class="panel stack" method="post" action="${group.link()}">
          <h2>${page.text("substitute")}</h2>
          !{var saved = TeacherForm.saved(page, group.teacher().name());}
          @template.seen(form = group.form(), saved = saved)
          @template.input(form = saved.refill(group.form()), id = "teacher", label = page.text("setting.teacher"), value = group.teacher().name(),
              hint = page.text("substitute.hint"))
          <div><button name="action" value="substitute">${page.text("substitute.save")}</button></div>
        </form>
      @endif
      @if(group.offersRecordingNotHeld())@template.classnotheld(group = group)@elseif(group.canCancel())@template.classcancel(group = group)@endif
    </div>
  </div>
`)
