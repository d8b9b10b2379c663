@import dev.bookpost.domain.studio.booking.BookingRepository.Filter
@import dev.bookpost.domain.studio.time.Slot
@import dev.bookpost.http.studio.pages.Page
@import java.util.function.Predicate
@param Page page
@param Filter filter
@param Predicate<Slot> times = null
@param String outcome = "unreachable.listed"
!{var members = page.reach().withoutWorkingAddress(filter, times == null ? slot -> true : times);}
@template.unreachablelist(page = page, members = members, outcome = outcome)
