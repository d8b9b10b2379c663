@import dev.bookpost.domain.booking.Slot
@import dev.bookpost.domain.text.Texts
@import dev.bookpost.http.pages.DayPages.Day
@import java.util.Comparator
@import java.util.List
@param Day day
!{var form = day.form();}
!{var page = form.page();}
!{var times = page.times(page.studio().zone());}
!{var who = form.typed("who");}
!{var others = form.refusal() == null ? List.<Slot>of() : form.refusal().alternatives().stream().sorted(Comparator.comparing(Slot::start)).toList();}
<form class="panel stack" method="post">
  <input type="hidden" name="key" value="${form.key()}">
  <button class="hide" tabindex="-1" aria-hidden="true"></button><%-- Enter presses the first one --%>
  @template.problem(form = form)
  @if(form.fault("again") != null)
    <div class="panel wait line" role="alert">
      <p>${form.fault("again")}</p>
      <button name="again" value="1">${page.text("book.again")}</button>
    </div>
  @endif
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
        <button class="slot plain" name="who" value="${member.email().value()}">${member.name()}<small>${member.email().value()} ${member.phone()}</small></button>
      @endfor
    </div>
  @endif
  <div class="fields">
    @template.field(id = "who", label = page.text("schedule.who"), value = who, autocomplete = "off", fault = form.fault("who"))
    <div class="field"><label for="resource">${page.text("schedule.what")}</label>
      <select id="resource" name="resource">
        @for(var agenda : day.agendas())
          !{var id = agenda.resource().id().toString();}
          @if(!agenda.resource().archived())
            <option value="${id}" selected="${form.typed("resource").equals(id)}">${page.text(agenda.resource().name())}</option>
          @endif
        @endfor
      </select>
    </div>
    @template.field(id = "start", label = page.text("schedule.start"), type = "datetime-local", value = form.typedOr("start", day.date() + "T12:00"), autocomplete = "off", fault = form.fault("start"))
    @template.field(id = "minutes", label = page.text("schedule.minutes"), type = "number", value = others.isEmpty() || form.typed("minutes").isEmpty() ? form.typed("minutes") : String.valueOf(others.getFirst().length().toMinutes()), autocomplete = "off", hint = page.text("schedule.minutes.hint"), fault = form.fault("minutes"))
  </div>
  @if(form.fault("who") != null || form.fields().containsKey("email"))
    <div class="fields">
      @template.field(id = "name", label = page.text("name"), value = form.typedOr("name", who.matches("[^@\\d]*") ? who : ""), autocomplete = "off", fault = form.fault("name"))
      @template.field(id = "email", label = page.text("email"), type = "email", value = form.typed("email"), autocomplete = "off", fault = form.fault("email"))
      @template.field(id = "phone", label = page.text("group.phone"), value = form.typed("phone"), autocomplete = "off", fault = form.fault("phone"))
      <div class="field"><label for="locale">${page.text("account.locale")}</label>
        <select id="locale" name="locale">
          @for(var locale : Texts.LANGUAGES)
            <option value="${locale.getLanguage()}" lang="${locale.getLanguage()}" selected="${locale.getLanguage().equals(form.typedOr("locale", page.texts().locale().getLanguage()))}">${locale.getDisplayLanguage(locale)}</option>
          @endfor
        </select>
      </div>
    </div>
  @endif
  <label class="check"><input type="checkbox" name="confirm" value="1" checked="${!form.fields().containsKey("who") || !form.typed("confirm").isEmpty()}">${page.text("schedule.confirm")}</label>
  <div><button class="go">${page.text("schedule.book")}</button></div>
</form>
