@param ClassListPage.View group
!{var page = group.form().page();}
!{var resource = group.resource();}
!{var title = resource == null ? page.text("group.all") : page.text(resource.name());}
!{var times = page.times(resource == null ? page.studio().zone() : resource.rules().zone());}
!{var ahead = group.ahead();}
@template.layout(page = page, title = title, content = @`
  <div class="stack airy">
    <div class="stack">
      @template.back(page = page, start = group.span().start())
      <h1>${title}</h1>
      <p class="soft">@template.joined(one = times.dayAndSpan(group.span()), other = resource == null ? "" : page.join(page.text(resource.location()), group.teacher()))</p>
      @template.done(form = group.form())
      @template.problem(form = group.form())
      @if(group.form().typed("cancelled").matches("\\d{1,5}"))
        <p class="panel ok" role="status">${page.text("group.cancelled", Integer.valueOf(group.form().typed("cancelled")))}</p>
      @endif
    </div>
    @if(group.bookings().isEmpty())
      <p>${page.text("group.none")}</p>
    @else
      <table>
        <thead><tr><th class="attendee">${page.text("group.member")}</th><th>${page.text("group.state")}</th></tr></thead>
        <tbody>
          @for(var booked : group.bookings())
            !{var booking = booked.booking();}
            <tr id="booking-${booking.id().toString()}">
              <td>
                <a href="${page.base()}/bookings/${booking.id().toString()}">${page.name(booked.member())}</a>
                <small>${page.join(times.near(booking.slot().start(), page.now()),
                    resource == null ? page.text(booked.resource().name()) : "")}</small>
                <small>${booked.member().phone()}</small>
                @if(!booking.note().isEmpty())<p class="small note">“${booking.note()}”</p>@endif
              </td>
              <td>
                <div class="line">
                  <div>@template.state(booked = booked)<small>${booked.attendanceText()}</small></div>
                  @template.attendance(booked = booked)
                  @if(page.runsDesk() && booked.canBeChanged())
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
    @template.waitlist(page = page, waiting = group.waiting(), byName = true)
    @if(group.isOpenLesson())@template.lessonforms(group = group)@endif
    @if(group.canCancel())
      <form class="panel stack" method="post">
        <h2>${page.text(ahead > 0 ? "group.cancel" : "group.close")}</h2>
        <p>@if(ahead > 0)${page.text("group.cancel.text", ahead)}@endif ${page.text("group.cancel.open")}</p>
        @template.field(id = "reason", label = page.text("group.cancel.reason"), value = group.form().typed("reason"), autocomplete = "off", fault = group.form().fault("reason"))
        @if(group.form().fault("closures") != null)
        <p class="err">${group.form().fault("closures")}</p>
      @endif
      @if(ahead > 0)
        <div><button class="danger">${page.text("group.cancel.button", ahead)}</button></div>
      @else
        <div><button class="danger" name="empty" value="1">${page.text("group.close")}</button></div>
      @endif
      </form>
    @endif
  </div>
`)
