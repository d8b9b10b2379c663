@import dev.bookpost.http.studio.pages.booking.BookingPages.Booked
@import gg.jte.Content
@param Booked booked
@param Content last
!{var page = booked.page();}
!{var booking = booked.booking();}
!{var times = booked.times();}
<li><div><small class="soft">${times.nearDay(booking.slot().start(), page.now())}</small><br><strong>${times.clock(booking.slot().start())}</strong></div><div><a class="name" href="${page.base()}/bookings/${booking.id().toString()}">${page.text(booked.resource().name())}</a><p class="soft small">@if(booking.state().isLive())@template.joined(one = page.text(booked.resource().location()), other = page.length(booking.slot().length().toMinutes()))@else${page.text("look." + booked.look())}@endif</p>@if(!booked.attendanceText().isEmpty())<p class="small">${booked.attendanceText()}</p>@endif</div>${last}</li>
