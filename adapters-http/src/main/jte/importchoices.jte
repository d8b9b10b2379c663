@import dev.bookpost.application.studio.importing.ImportChoices
@import dev.bookpost.http.studio.csv.ColumnMeaning
@import dev.bookpost.http.studio.pages.memberdirectory.ImportPreview
@param ImportPreview view
!{var page = view.form().page();}
!{var input = view.input();}
!{var choices = input.choices();}
<section class="stack">
  <h2>${page.text("import.columns")}</h2>
  <div class="field">
    <label for="encoding">${page.text("import.encoding")}</label>
    <input type="hidden" name="readAs" value="${input.encoding().chosen()}">
    <select id="encoding" name="encoding" aria-describedby="encoding-hint">
      @for(var example : input.encoding().examples().entrySet())
        <option value="${example.getKey()}" selected="${example.getKey() == input.encoding().chosen()}">${page.join(input.encoding().name(example.getKey()), example.getValue())}</option>
      @endfor
    </select>
    <p class="hint" id="encoding-hint">${page.text("import.encoding.hint")}</p>
  </div>
  <table>
    <thead><tr><th>${page.text("import.column")}</th><th class="attendee">${page.text("import.meaning")}</th></tr></thead>
    <tbody>
      @for(var column : input.table().columns())
        <tr>
          <td class="note">
            <label for="column${column.number()}"><b>${column.number()}. ${column.heading()}</b></label>
            <small>${view.samples(column)}</small>
            @if(view.hint(column) != null)<p class="state wait small">${page.text(view.hint(column))}</p>@endif
          </td>
          <td>
            <select id="column${column.number()}" name="column${column.number()}">
              @if(input.isUndecided(column))<option value="" selected>${page.text("import.column.open")}</option>@endif
              @for(var meaning : ColumnMeaning.values())
                <option value="${meaning}" selected="${meaning == input.meaning(column) && !input.isUndecided(column)}">${page.text("import.column." + meaning)}</option>
              @endfor
            </select>
          </td>
        </tr>
      @endfor
    </tbody>
  </table>
  @if(view.dateQuestion() != null)
    <div class="field ${input.dateOrder() == null ? "panel wait" : ""}">
      <label for="dateOrder">${page.text("import.order", view.dateQuestion().text())}</label>
      <select id="dateOrder" name="dateOrder" aria-describedby="dateOrder-hint">
        <option value="">${page.text("import.order.open")}</option>
        @for(var reading : view.dateQuestion().readings().entrySet())
          <option value="${reading.getKey()}" selected="${reading.getKey() == input.dateOrder()}">${view.date(reading.getValue())}</option>
        @endfor
      </select>
      <p class="hint" id="dateOrder-hint">${page.text("import.order.hint")}</p>
    </div>
  @elseif(input.dateOrder() != null)
    <input type="hidden" name="dateOrder" value="${input.dateOrder()}">
  @endif
  @if(view.asksAboutNames())
    <div class="field">
      <label for="names">${page.text("import.names")}</label>
      <select id="names" name="names" aria-describedby="names-hint">
        @for(var answer : ImportChoices.Question.NAME.answers())
          <option value="${answer}" selected="${answer == choices.names()}">${page.text("import.answer." + answer)}</option>
        @endfor
      </select>
      <p class="hint" id="names-hint">${page.text("import.names.hint")}</p>
    </div>
  @endif
  @if(view.asksAboutReplacing())
    <label class="check">
      <input type="checkbox" name="replace" value="1" checked="${choices.replace()}">${page.text("import.replace")}
    </label>
  @endif
  <div class="line">
    <button class="${view.plan() == null ? "go" : null}">${page.text("import.update")}</button>
    <a href="?">${page.text("import.other")}</a>
  </div>
</section>
