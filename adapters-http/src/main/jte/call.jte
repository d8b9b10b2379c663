@import dev.bookpost.domain.studio.time.Slot
@import dev.bookpost.http.studio.pages.ResourceDays
@import dev.bookpost.http.studio.pages.desk.DayPages.Day
@import java.util.Comparator
@import java.util.List
@param Day day
!{var form = day.form();}
!{var page = form.page();}
!{var times = page.times(page.studio().zone());}
!{var who = form.typed("who");}
!{var searchResult = day.desk().searchResult();}
!{var others = form.refusal() == null ? List.<Slot>of() : form.refusal().alternatives().stream().sorted(Comparator.comparing(Slot::start)).toList();}
<form class="panel stack" method="post">
  <input type="hidden" name="key" value="${form.key()}">
  <button class="hide" tabindex="-1" aria-hidden="true"></button><%-- Enter presses the first one --%>
  @if(form.has("weekly"))<input type="hidden" name="weekly" value="1">@endif
  @if(form.has("singleVisit") && form.fault("again") != null)<input type="hidden" name="singleVisit" value="1">@endif
  @if(day.isJoiningWaitlist())<input type="hidden" name="waitlist" value="1">@endif
  @if(day.withoutPass().isPresent())
    @template.nopass(form = form, member = day.withoutPass().get())
  @else
    @template.problem(form = form)
  @endif
  @if(day.offersWaitlist())<div><button name="waitlist" value="1">${page.text("waitlist.add")}</button></div>@endif
  @if(form.fault("again") != null)@template.again(form = form)@endif
  @if(!others.isEmpty())
    <p>${page.text("taken.instead")}</p>
    <div class="line">
      @for(var slot : others)
        <button class="slot plain" name="start" value="${day.startValue(slot)}">${times.near(slot.start(), page.now())}</button>
      @endfor
    </div>
  @endif
  @if(!day.callers().isEmpty())
    <div class="line">
      @for(var member : day.callers())
        <button class="slot plain" name="${member.hasEmail() ? "who" : "member"}" value="${member.hasEmail() ? member.emailText() : member.id().toString()}">${member.name()}<small>${member.emailText()} ${member.phone()}</small></button>
      @endfor
    </div>
  @endif
  <div class="fields">
    @if(day.chosen().isPresent())
      <input type="hidden" name="member" value="${form.typed("member")}">
      <p><strong>${page.text("group.member")}</strong><br>${day.chosen().get().name()}</p>
    @else
      @template.field(id = "who", label = page.text("schedule.who"), value = who, autocomplete = "off", hint = searchResult, fault = searchResult == null ? form.fault("who") : null)
    @endif
    <div class="field"><label for="resource">${page.text("schedule.what")}</label>
      <select id="resource" name="resource">
        !{var resources = day.agendas().stream().map(agenda -> agenda.resource()).toList();}
        @for(var agenda : day.agendas())
          !{var id = agenda.resource().id().toString();}
          @if(!agenda.resource().archived() && !new ResourceDays(page, agenda.resource()).hasEnded())
            <option value="${id}" selected="${form.typed("resource").equals(id)}">${new ResourceDays(page, agenda.resource()).nameAmong(resources)}</option>
          @endif
        @endfor
      </select>
    </div>
    @template.field(id = "start", label = page.text("schedule.start"), type = "datetime-local", value = form.typedOr("start", day.date() + "T12:00"), autocomplete = "off", fault = form.fault("start"))
    @template.field(id = "minutes", label = page.text("schedule.minutes"), type = "number", value = others.isEmpty() || form.typed("minutes").isEmpty() ? form.typed("minutes") : String.valueOf(others.getFirst().length().toMinutes()), autocomplete = "off", hint = page.text("schedule.minutes.hint"), fault = form.fault("minutes"))
  </div>
  @if(form.fault("who") != null || form.fields().containsKey("email"))
    <div class="fields">
      @template.field(id = "name", label = page.text("name"), value = form.typedOr("name", day.desk().nameOfNewMember()), autocomplete = "off", fault = form.fault("name"))
      @template.field(id = "email", label = page.text("email"), type = "email", value = form.typed("email"), autocomplete = "off", fault = form.fault("email"))
      @template.field(id = "phone", label = page.text("group.phone"), value = form.typed("phone"), autocomplete = "off", fault = form.fault("phone"))
      @template.language(form = form, value = page.texts().locale())
    </div>
    <p class="hint">${page.text("pass.single.included")}</p>
  @endif
  <label class="check"><input type="checkbox" name="confirm" value="1" checked="${form.refusal() == null || !form.typed("confirm").isEmpty()}">${page.text("schedule.confirm")}</label>
  <div class="line">
    <button class="go">${page.text(day.isJoiningWaitlist() ? "waitlist.add" : "schedule.book")}</button>
    @if(form.fault("who") != null || form.fields().containsKey("email"))
      <button name="walkIn" value="1">${page.text("schedule.walkIn")}</button>
    @endif
    <button name="weekly" value="1">${page.text("series")}</button>
  </div>
</form>
