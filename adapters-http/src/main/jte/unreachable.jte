@import dev.bookpost.domain.booking.BookingRepository.Filter
@import dev.bookpost.domain.booking.Slot
@import java.util.function.Predicate
@param Page page
@param Filter filter
@param Predicate<Slot> times = null
@param String outcome = "unreachable.listed"
!{var members = page.reach().withoutWorkingAddress(filter, times == null ? slot -> true : times);}
@if(!members.isEmpty())
  <div class="stack tight unreachable">
    <p class="state wait">@template.icon(name = "alert")${page.text("unreachable", members.size())} ${page.text(outcome)}</p>
    <ul class="small">
      @for(var member : members)
        <li><b>${page.name(member)}</b> · @if(!member.phone().isEmpty())@template.phone(number = member.phone()) · @endif${page.text(member.hasEmail() ? "unreachable.bounced" : "group.noEmail")}</li>
      @endfor
    </ul>
  </div>
@endif
