@import dev.bookpost.domain.booking.Resource
@import gg.jte.Content
@param Page page
@param Resource resource
@param SettingsPages.LeftBehind left
!{Content bookings = @`
  <strong>${page.text("settings.stranded", left.total())}</strong>
  @if(left.total() > left.visits().size())<p>${page.text("settings.stranded.more", left.visits().size())}</p>@endif
  @for(var visit : left.visits())
    !{var when = page.times(resource.rules().zone()).dayAndSpan(visit.booking().slot());}
    <a href="${page.base()}/bookings/${visit.booking().id().toString()}">${page.join(when, visit.member().name())}</a>
    @if(!visit.member().hasEmail())<small>${page.join(page.text("group.noEmail"), visit.member().phone())}</small>@endif
  @endfor
`;}
@if(!left.result().isEmpty())
  <div class="panel stack" role="status">
    <p>${left.result()}</p>
    @if(!left.toContact().isEmpty())
      <p><strong>${page.text("moves.contact")}</strong></p>
      <ul class="rows">
        @for(var member : left.toContact())
          <li><a class="name" href="${page.link(member)}">${page.name(member)}</a><span>${member.phone()}</span></li>
        @endfor
      </ul>
    @endif
  </div>
@endif
@if(!left.times().isEmpty() && page.isForOperator())
  <form class="panel wait stack" method="post" action="${page.base()}/studio/resources/${resource.id().toString()}/moves">
    <h2>${page.text("moves.title")}</h2>
    <p>${page.text("moves.text")}</p>
    <div class="fields moves">
      @for(var old : left.times())
        !{var name = ClassMoveForm.FIELD + old.from();}
        !{var id = name.replace(' ', '-');}
        <div class="field">
          <label for="${id}">${page.join(ClassMoveForm.text(page, old.from()), page.text("schedule.count", old.bookings()))}</label>
          <select id="${id}" name="${name}">
            <option value="">${page.text("moves.keep")}</option>
            @for(var choice : old.choices())
              <option value="${choice.toString()}" selected="${choice.equals(old.suggested())}">${page.text("moves.to", ClassMoveForm.text(page, choice))}</option>
            @endfor
          </select>
        </div>
      @endfor
    </div>
    <div><button class="go">${page.text("moves.button")}</button></div>
    <details open="${left.visits().stream().anyMatch(visit -> !visit.member().hasEmail())}"><summary class="plain">${page.text("moves.each")}</summary><div class="stack tight">${bookings}</div></details>
  </form>
@elseif(!left.visits().isEmpty())
  <div class="panel wait stack tight" role="status">${bookings}</div>
@endif
