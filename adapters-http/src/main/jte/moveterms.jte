@import dev.bookpost.http.studio.pages.booking.BookedTime
@import dev.bookpost.http.studio.pages.booking.BookingPages
@import dev.bookpost.http.studio.pages.booking.ConsentFields
@import java.util.List
@param BookingPages.Booked moving
@param boolean late
!{var page = moving.page();}
!{var consent = new ConsentFields(moving.form());}
@template.seen(form = moving.form(), saved = BookedTime.of(moving).saved())
<input type="hidden" name="lateDates" value="${consent.lateDates(late)}">
@if(!moving.isOwn())
  <fieldset class="stack question">
    <legend><strong>${page.text("move.who")}</strong></legend>
    @for(var value : late ? List.of("1", "free", "") : List.of("1", ""))
      !{var key = "move.who." + (value.isEmpty() ? "studio" : value.equals("free") ? "excused" : late ? "late" : "member");}
      <label class="check"><input type="radio" name="memberAsked" value="${value}" required checked="${consent.isChosen(value)}"><span>${page.text(key)}<br><span class="soft small">${page.text(key + ".text")}</span></span></label>
    @endfor
  </fieldset>
@elseif(late)
  <p class="panel wait">${page.text("move.late")}</p>
@endif
