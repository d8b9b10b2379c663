@import dev.bookpost.application.studio.availability.NextTime
@import dev.bookpost.http.studio.pages.Destination
@import dev.bookpost.http.studio.pages.LinkPreview
@import dev.bookpost.http.studio.pages.Look
@import dev.bookpost.http.studio.pages.ResourceDays
@import dev.bookpost.http.studio.pages.booking.ResourcePages.Home
@param Home home
!{var page = home.page();}
!{var base = page.base();}
@template.layout(page = page, title = page.text("home.title"), preview = LinkPreview.of(page, page.text("home.title")), content = @`
  <div class="split">
    <div class="stack loose">
      <div class="stack"><h1>${page.text("home.title")}</h1>@template.description(text = page.text(page.studio().intro()), css = "soft")</div>
      @if(home.hasClasses())
        <p><a class="btn" href="${base}/timetable">@template.icon(name = "cal")${page.text("timetable")}</a></p>
      @endif
      @if(home.ahead().isPresent())
        !{var booked = home.ahead().get();}
        !{var times = page.times(booked.resource().rules().zone());}
        <a class="panel next" href="${base}/bookings/${booked.booking().id().toString()}"><small>${page.text("home.ahead")}</small><strong>${times.near(booked.booking().slot().start(), page.now())}</strong><span>${page.text(booked.resource().name())}</span>@if(booked.look() != Look.CONFIRMED)@template.state(booked = booked, css = "small")@endif</a>
      @endif
      @if(!page.letterhead().address().isEmpty())
        <ul class="icons small soft opt"><li>@template.icon(name = "pin")${page.letterhead().address()}</li></ul>
      @endif
    </div>
    <div class="stack airy">
      @if(home.needsSetup())
        <p class="panel wait">${page.text("setup.link")}</p>
      @endif
      @for(var section : home.sections().entrySet())
        <section class="stack">
          <div class="line">@if(!section.getKey().isEmpty())<h2>${section.getKey()}</h2>@elseif(!home.sections().keySet().iterator().next().isEmpty())<h2>${page.text("home.more")}</h2>@endif<span class="soft small end">${page.text("home.next.free")}</span></div>
          <ul class="rows">
            @for(var row : section.getValue())
              !{var resource = row.resource();}
              !{var times = page.times(resource.rules().zone());}
              <li>
                <div>
                  <a class="name" href="${base}/resources/${resource.id().toString()}">${page.text(resource.name())}</a>
                  <p class="soft small">@template.joined(one = page.text(resource.location()), other = page.join(new ResourceDays(page, resource).text(), page.lengths(resource)))@if(resource.capacity() > 1 && row.next() instanceof NextTime.Free free) · ${page.text("home.places", free.time().places(), resource.capacity())}@endif</p>
                </div>
                @if(row.next() instanceof NextTime.Free free)
                  !{var slot = free.time().slot();}
                  <a class="slot" href="${base}${Destination.choice(resource.id(), slot)}"><small>${times.nearDay(slot.start(), page.now())}</small>${times.clock(slot.start())}</a>
                @elseif(row.next() instanceof NextTime.Full full)
                  <a class="slot wait" href="${base}${Destination.choice(resource.id(), full.slot())}"><small>${times.near(full.slot().start(), page.now())}</small>${page.join(page.text("full"), page.text("waitlist"))}</a>
                @elseif(row.next() instanceof NextTime.Opens opens)
                  <span class="soft small opens">${page.text("home.opens", times.moment(opens.at(), page.now()))}</span>
                @else
                  <span class="soft small">${page.text("home.none")}</span>
                @endif
              </li>
            @endfor
          </ul>
        </section>
      @endfor
    </div>
  </div>
`)
