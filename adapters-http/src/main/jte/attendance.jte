@import dev.bookpost.domain.studio.booking.Attendance
@import dev.bookpost.http.studio.pages.booking.AttendanceForm
@import dev.bookpost.http.studio.pages.booking.BookingPages
@param BookingPages.Booked booked
@param String target = null
!{var page = booked.page();}
!{var booking = booked.booking();}
@if(page.runsDesk() && (booking.takesAttendance(page.now()) || booking.details().canBeWaived()))
  <form class="line" method="post" action="${target}">
    @template.seen(form = booked.form(), saved = AttendanceForm.saved(page, booking))
    <input type="hidden" name="action" value="attendance">
    <input type="hidden" name="booking" value="${booking.id().toString()}">
    @if(booking.takesAttendance(page.now()))
      @for(var mark : Attendance.values())
        !{var chosen = mark == booking.details().attendance();}
        <button class="small-btn ${chosen ? "go" : ""}" name="mark" value="${chosen ? "clear" : mark.name()}"
            aria-label="${page.text("attendance." + mark)}: ${page.name(booked.member())}"
            aria-pressed="${String.valueOf(chosen)}">${page.text("attendance." + mark)}</button>
      @endfor
    @endif
    @if(booking.details().canBeWaived())
      <button class="small-btn" name="mark" value="waive">${page.text("attendance.waive")}</button>
      <span class="soft small">${page.text("attendance.waive.text")}</span>
    @endif
  </form>
@endif
