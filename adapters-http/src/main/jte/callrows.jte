@import dev.bookpost.http.studio.pages.Page
@import dev.bookpost.http.studio.pages.Reach
@param Page page
@param java.util.List<Reach.Call> calls
@param String back
<ul class="rows">
  @for(var call : calls)
    !{var member = call.member();}
    !{var id = member.id().toString();}
    <li>
      <div>
        <a class="name" id="call-${id}" href="${page.link(member)}">${page.name(member)}</a>
        !{var relative = call.relative();}
        @if(relative != null)
          <p>${page.text("calls.family", relative.name())} <strong>@if(relative.phone().isEmpty())${relative.emailText()}@else@template.phone(number = relative.phone(), id = "family-" + id)@endif</strong></p>
        @endif
        <p><strong>@if(member.phone().isEmpty() && relative == null)${page.text("calls.noPhone")}@else@template.phone(number = member.phone(), id = "phone-" + id)@endif</strong> <span class="soft small">${call.why()}</span></p>
      </div>
      @if(page.runsDesk())
        <form class="stack tight" method="post" action="${page.base()}/studio/calls">
          <input type="hidden" name="member" value="${id}">
          <input type="hidden" name="entries" value="${call.ids()}">
          <input type="hidden" name="back" value="${back}">
          <button class="small-btn" id="told-${id}" aria-label="${page.text("calls.done")}: ${page.name(member)}">${page.text("calls.done")}</button>
          @if(call.offersResend())
            <button class="small-btn" id="resend-${id}" name="resend" value="1" aria-label="${page.text("calls.resend")}: ${page.name(member)}">${page.text("calls.resend")}</button>
          @endif
        </form>
      @endif
      <div class="news">@for(var line : call.news())<p class="small">${line}</p>@endfor</div>
    </li>
  @endfor
</ul>
