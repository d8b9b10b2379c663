@import dev.bookpost.http.studio.pages.Page
@param Page page
@param java.util.List<dev.bookpost.domain.studio.member.Member> members
@param String outcome = "unreachable.listed"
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
