@import dev.bookpost.domain.studio.booking.BookingRepository.Filter
@import dev.bookpost.http.studio.pages.Page
@param Page page
@param Filter filter
@param String back
@param int unfolded = Integer.MAX_VALUE
!{var calls = page.reach().toCall(filter);}
!{int count = calls.shown().size();}
!{int open = count - 1 > unfolded ? unfolded : count;}
@if(!calls.shown().isEmpty())
  <section class="panel wait stack calls">
    <div class="stack tight">
      <h2>${page.text(calls.hasMore() ? "calls.first" : "calls", calls.shown().size())}</h2>
      <p class="small">${page.text("calls.text")}</p>
    </div>
    @template.callrows(page = page, calls = calls.shown().subList(0, open), back = back)
    @if(open < count)
      <details id="more-calls">
        <summary class="plain" id="show-calls">${page.text("calls.more", count - open)}</summary>
        @template.callrows(page = page, calls = calls.shown().subList(open, count), back = back)
      </details>
    @endif
  </section>
@endif
