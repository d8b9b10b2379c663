@import dev.bookpost.domain.booking.BookingRepository.Filter
@param Page page
@param Filter filter
@param String back
!{var calls = page.reach().toCall(filter);}
@if(!calls.shown().isEmpty())
  <section class="panel wait stack calls">
    <div class="stack tight">
      <h2>${page.text(calls.hasMore() ? "calls.first" : "calls", calls.shown().size())}</h2>
      <p class="small">${page.text("calls.text")}</p>
    </div>
    <ul class="rows">
      @for(var call : calls.shown())
        !{var member = call.member();}
        !{var id = member.id().toString();}
        <li>
          <div>
            <a class="name" id="call-${id}" href="${page.link(member)}">${page.name(member)}</a>
            <p><strong>${member.phone().isEmpty() ? page.text("calls.noPhone") : member.phone()}</strong> <span class="soft small">${page.text(member.hasEmail() ? "calls.undelivered" : "group.noEmail")}</span></p>
            @for(var line : call.news())<p class="small">${line}</p>@endfor
          </div>
          @if(page.runsDesk())
            <form method="post" action="${page.base()}/studio/calls">
              <input type="hidden" name="member" value="${id}">
              <input type="hidden" name="entries" value="${call.ids()}">
              <input type="hidden" name="back" value="${back}">
              <button class="small-btn" id="told-${id}" aria-label="${page.text("calls.done")}: ${page.name(member)}">${page.text("calls.done")}</button>
            </form>
          @endif
        </li>
      @endfor
    </ul>
  </section>
@endif
