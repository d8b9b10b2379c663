@import dev.bookpost.application.outbox.operations.Tab
@import dev.bookpost.http.outbox.console.list.SearchForm
@param SearchForm form
!{var visit = form.visit();}
!{var words = visit.words();}
!{var fields = visit.search().fields();}
<form class="stack" method="get" role="search">
  <input type="hidden" name="state" value="${form.tab().name()}">
  @for(String field : new String[] {"reason", "loss", "lostSince"})<input type="hidden" name="${field}" value="${fields.get(field)}">@endfor
  <div class="filters">
    <div class="field main"><label for="q">${words.text("console.search")}</label>@template.outbox.input(visit = visit, name = "q", type = "search", value = fields.get("q"), hint = words.text("console.search.hint"))</div>
    @if(form.offersSubject())<div class="field"><label for="subject">${words.text("console.subject")}</label>@template.outbox.input(visit = visit, name = "subject", type = "search", maxLength = 200, value = fields.get("subject"))</div>@endif
    @if(form.tab() == Tab.UNDELIVERED)
      <div class="field"><label for="cause">${words.text("console.cause")}</label>
        <select id="cause" name="cause"><option value="">${words.text("console.causes.any")}</option>
          @for(var cause : form.causes())
            <option value="${cause.key()}" selected="${form.isChosen(cause)}">${words.cause(cause)}</option>
          @endfor
        </select></div>
    @endif
    <button>${words.text("console.search")}</button>
  </div>
  <details open="${form.hasMoreFilters()}"><summary class="plain">${words.text("console.filters")}</summary>
    <div class="filters">
      <div class="field"><label for="reference">${words.text("mail.reference")}</label>@template.outbox.input(visit = visit, name = "reference", maxLength = 200, value = fields.get("reference"))</div>
      <div class="field"><label for="kind">${words.text("console.kind")}</label>
        @if(visit.host().kinds().isEmpty() || visit.parameters().mistakes().containsKey("kind"))
          @template.outbox.input(visit = visit, name = "kind", maxLength = 200, value = fields.get("kind"))
        @else
          <select id="kind" name="kind"><option value="">${words.text("console.kinds")}</option>
            @for(var kind : visit.host().kinds())
              <option value="${kind}" selected="${kind.equals(fields.get("kind"))}">${words.title(kind)}</option>
            @endfor
          </select>
        @endif
      </div>
      @for(String time : new String[] {"since", "until"})
        <div class="field main"><label for="${time}">${words.text("console." + time)}</label>@template.outbox.input(visit = visit, name = time, type = "datetime-local", value = form.localTime(time))</div>
      @endfor
    </div>
  </details>
</form>
