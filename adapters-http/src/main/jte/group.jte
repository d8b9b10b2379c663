@import dev.bookpost.http.pages.DayPages.Group
@param Group group
!{var page = group.form().page();}
!{var resource = group.resource();}
!{var title = resource == null ? page.text("group.all") : page.text(resource.name());}
!{var times = page.times(resource == null ? page.studio().zone() : resource.rules().zone());}
!{var allAhead = group.bookings().stream().filter(booked -> booked.isAhead()).toList();}
!{var ahead = allAhead.size();}
@template.layout(page = page, title = title, content = @`
  <div class="stack airy">
    <div class="stack">
      @template.back(page = page, start = group.span().start())
      <h1>${title}</h1>
      <p class="soft">@template.joined(one = times.dayAndSpan(group.span()), other = resource == null ? "" : page.text(resource.location()))</p>
      @template.problem(form = group.form())
      @if(group.form().typed("cancelled").matches("\\d{1,5}"))
        <p class="panel ok" role="status">${page.text("group.cancelled", Integer.valueOf(group.form().typed("cancelled")))}</p>
      @endif
    </div>
    @if(group.bookings().isEmpty())
      <p>${page.text("group.none")}</p>
    @else
      <table>
        <thead><tr><th>${page.text("group.member")}</th><th>${page.text("group.phone")}</th><th>${page.text("group.state")}</th></tr></thead>
        <tbody>
          @for(var booked : group.bookings())
            !{var booking = booked.booking();}
            <tr><td><a href="${page.base()}/bookings/${booking.id().toString()}">${page.name(booked.member())}</a><small>${times.near(booking.slot().start(), page.now())}@if(resource == null), ${page.text(booked.resource().name())}@endif</small></td><td>${booked.member().phone()}</td><td>@template.state(booked = booked)</td></tr>
          @endfor
        </tbody>
      </table>
    @endif
    @if(ahead > 0 && page.isForOperator())
      <form class="panel stack" method="post">
        <h2>${page.text("group.cancel")}</h2>
        <p>${page.text("group.cancel.text", ahead)} ${page.text("group.cancel.open")}</p>
        @template.field(id = "reason", label = page.text("group.cancel.reason"), value = group.form().typed("reason"), autocomplete = "off", fault = group.form().fault("reason"))
        @if(group.form().fault("closures") != null)
        <p class="err">${group.form().fault("closures")}</p>
      @endif
      <div><button class="danger">${page.text("group.cancel.button", ahead)}</button></div>
      </form>
    @endif
  </div>
`)
