@import dev.bookpost.domain.booking.Resource
@import gg.jte.Content
@param Page page
@param Resource resource
@param SettingsPages.LeftBehind left
!{var calledOff = left.calledOff(resource);}
!{Content bookings = @`
  <strong>${page.text("settings.stranded", left.total())}</strong>
  <p>${page.text(calledOff.isPresent() ? "untold.text" : "settings.stranded.stays")}</p>
  @if(left.total() > left.visits().size())<p>${page.text("settings.stranded.more", left.visits().size())}</p>@endif
  @for(var visit : left.visits())
    !{var when = page.times(resource.rules().zone()).dayAndSpan(visit.booking().slot());}
    <a href="${page.base()}/bookings/${visit.booking().id().toString()}">${page.join(when, visit.member().name())}</a>
    @if(!visit.member().hasEmail())<small>${page.text("group.noEmail")} @template.phone(number = visit.member().phone())</small>@endif
  @endfor
`;}
!{var path = "/studio/resources/" + resource.id();}
!{Content cancel = @`
  @if(calledOff.isPresent())
    <a href="${page.base()}${ClassListPage.path(resource.id(), calledOff.get())}">${page.text("settings.closures.look")}</a>
  @endif
`;}
@if(!left.result().isEmpty())<p class="panel" role="status">${left.result()}</p>@endif
@if(!left.times().isEmpty() && page.isForOperator())
  <form class="panel wait stack" method="post" action="${page.base()}${path}/moves">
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
              <option value="${choice.toString()}" selected="${choice.equals(old.suggested())}">${ClassMoveForm.choice(page, resource, old.from(), choice)}</option>
            @endfor
          </select>
          @if(old.atRisk() > 0)<p class="state wait small">@template.icon(name = "alert")${page.text("moves.atRisk", old.atRisk())}</p>@endif
        </div>
      @endfor
    </div>
    @template.unreachable(page = page, filter = Reach.anyTime(resource.id()), times = slot -> !resource.rules().isScheduled(slot))
    <div class="line"><button class="go">${page.text("moves.button")}</button>${cancel}</div>
    <p class="small">${page.text("untold.text")}</p>
    <details><summary class="plain">${page.text("moves.each")}</summary><div class="stack tight">${bookings}</div></details>
  </form>
@elseif(!left.visits().isEmpty())
  <div class="panel wait stack tight" role="status">${bookings}<p>${cancel}</p></div>
@endif
@if(resource.id() != null)@template.newdetails(page = page, resourceId = resource.id(), action = path + "/details")@endif
@if(resource.id() != null)@template.calls(page = page, filter = Reach.anyTime(resource.id()), back = path)@endif
