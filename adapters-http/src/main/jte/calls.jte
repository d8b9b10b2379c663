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
            <p class="small">${call.news().getFirst()}</p>
            @if(call.news().size() > 1)
              <details class="small" id="news-${id}" hx-preserve>
                <summary class="plain" id="more-${id}">${page.text("calls.more", call.news().size() - 1)}</summary>
                <ul>@for(var line : call.news().subList(1, call.news().size()))<li>${line}</li>@endfor</ul>
              </details>
            @endif
          </div>
          @if(page.runsDesk())
            <form method="post" action="${page.base()}/studio/calls">
              <input type="hidden" name="member" value="${id}">
              <input type="hidden" name="latest" value="${call.latest()}">
              <input type="hidden" name="back" value="${back}">
              <button class="small-btn" id="told-${id}" aria-label="${page.text("calls.done")}: ${page.name(member)}">${page.text("calls.done")}</button>
            </form>
          @endif
        </li>
      @endfor
    </ul>
  </section>
@endif
