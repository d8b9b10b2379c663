@import dev.bookpost.domain.studio.booking.Resource
@import dev.bookpost.http.studio.pages.ClassListLink
@import dev.bookpost.http.studio.pages.Page
@import dev.bookpost.http.studio.pages.Reach
@import dev.bookpost.http.studio.pages.settings.ClassMoveForm
@import dev.bookpost.http.studio.pages.settings.SettingsPages
@import gg.jte.Content
@param Page page
@param Resource resource
@param SettingsPages.LeftBehind left
!{var calledOff = left.calledOff(resource);}
!{var canMove = !left.times().isEmpty() && page.isForOperator();}
!{var wording = ClassMoveForm.wording(left.times());}
!{Content bookings = @`
  <strong>${page.text("settings.stranded", left.total())}</strong>
  @if(calledOff.isEmpty())<p>${page.text("settings.stranded.stays")}</p>@elseif(!canMove)<p>${page.text("untold.text")}</p>@endif
  @if(left.total() > left.visits().size())<p>${page.text("settings.stranded.more", left.visits().size())}</p>@endif
  @for(var visit : left.visits())
    !{var when = page.dayAndSpan(page.times(resource.rules().zone()), visit.booking().slot());}
    <a href="${page.base()}/bookings/${visit.booking().id().toString()}">${page.join(when, visit.member().name())}</a>
    @if(!visit.member().hasEmail())<small>${page.text("group.noEmail")} @template.phone(number = visit.member().phone())</small>@endif
  @endfor
`;}
!{Content leftOut = @`
  @for(var session : left.leftOut())
    <p class="state wait">@template.icon(name = "alert")${ClassMoveForm.leftOut(page, resource, session)}</p>
  @endfor
`;}
!{var path = "/studio/resources/" + resource.id();}
!{Content cancel = @`
  @if(calledOff.isPresent())
    <a href="${page.base()}${ClassListLink.path(resource.id(), calledOff.get())}">${page.text("settings.closures.look")}</a>
  @endif
`;}
@if(!left.result().isEmpty())<p class="panel" role="status">${left.result()}</p>@endif
@if(canMove)
  <form class="panel wait stack" method="post" action="${page.base()}${path}/moves">
    <h2>${page.text(wording + ".title")}</h2>
    <p>${page.text(wording + ".text")}</p>
    <div class="fields moves">
      @for(var old : left.times())
        !{var name = ClassMoveForm.FIELD + old.from();}
        !{var id = name.replace(' ', '-');}
        <div class="field">
          <label for="${id}">${page.join(ClassMoveForm.from(page, resource, old), page.text("schedule.count", old.bookings()))}</label>
          <select id="${id}" name="${name}">
            <option value="">${page.text(wording + ".keep")}</option>
            @for(var choice : old.choices())
              <option value="${choice.toString()}" selected="${choice.equals(old.suggested())}">${ClassMoveForm.choice(page, resource, old, choice)}</option>
            @endfor
          </select>
          !{var deadline = ClassMoveForm.deadline(page, resource, old);}
          @if(deadline.isPresent())<p class="small"><strong>${deadline.get()}</strong></p>@endif
          @if(old.atRisk() > 0)<p class="state wait small">@template.icon(name = "alert")${page.text("moves.atRisk", old.atRisk())}</p>@endif
        </div>
      @endfor
    </div>
    ${leftOut}
    @if(left.times().stream().anyMatch(old -> old.overlaps()))<p class="state wait">@template.icon(name = "alert")${page.text("moves.overlaps")}</p>@endif
    @template.unreachable(page = page, filter = Reach.anyTime(resource.id()), times = slot -> !resource.rules().isScheduled(slot))
    <div class="line"><button class="go">${page.text(wording + ".button")}</button>${cancel}</div>
    <p class="small">${page.text("untold.text")}</p>
    <details><summary class="plain">${page.text("moves.each")}</summary><div class="stack tight">${bookings}</div></details>
  </form>
@elseif(!left.visits().isEmpty())
  <div class="panel wait stack tight" role="status">${leftOut}${bookings}<p>${cancel}</p></div>
@endif
@if(resource.id() != null)@template.newdetails(page = page, resourceId = resource.id(), action = path + "/details", explained = canMove || calledOff.isPresent())@endif
@if(resource.id() != null)@template.calls(page = page, filter = Reach.anyTime(resource.id()), back = path)@endif
