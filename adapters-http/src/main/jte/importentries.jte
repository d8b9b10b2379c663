@import dev.bookpost.application.studio.importing.ImportPlan
@import dev.bookpost.http.studio.pages.memberdirectory.ImportPreview
@param ImportPreview view
!{var page = view.form().page();}
!{var answers = view.input().choices().byLine();}
!{var passes = view.input().choices().passes();}
!{int pageCount = view.pageCount();}
<ul class="rows">
  @for(var entry : view.shown())
    <li>
      <div class="stack tight">
        <b>${entry.after().name()}</b>
        @if(entry.status() != ImportPlan.Status.SKIPPED)<p class="soft small">${view.describe(entry.after())}</p>@endif
        @if(!entry.before().equals(entry.after()))
          <del class="soft small">${page.join(entry.before().name(), view.describe(entry.before()))}</del>
        @endif
        @for(var pass : entry.passes())<p class="small">${view.describe(pass)}</p>@endfor
        @for(var note : entry.notes())<p class="state wait small">${page.texts().fault(note)}</p>@endfor
        @for(var line : entry.passQuestions())
          <label class="check small"><input type="checkbox" name="pass${line.number()}" value="${String.valueOf(line.objectsToPass())}" checked="${passes.containsKey(line.number())}">${page.text(line.objectsToPass() ? "import.pass.add" : "import.pass.omit", String.valueOf(line.number()))}</label>
        @endfor
        @if(entry.question() != null)
          <select id="line${entry.line()}" name="line${entry.line()}" aria-label="${page.text("import.line", String.valueOf(entry.line()))}">
            <option value="">${page.text("import.answer.default." + entry.question())}</option>
            @for(var answer : entry.question().answers())
              <option value="${answer}" selected="${answer == answers.get(entry.line())}">${page.text("import.answer." + answer)}</option>
            @endfor
          </select>
        @endif
      </div>
      <p class="soft small">${view.status(entry)}<br>${page.text("import.line", String.valueOf(entry.line()))}</p>
    </li>
  @endfor
</ul>
@if(pageCount > 1)
  <div class="line">
    @if(view.pageNumber() > 0)<button formaction="?page=${view.pageNumber() - 1}">${page.text("members.previous")}</button>@endif
    <span class="soft">${page.text("import.page", view.pageNumber() + 1, pageCount)}</span>
    @if(view.pageNumber() + 1 < pageCount)<button formaction="?page=${view.pageNumber() + 1}">${page.text("members.next")}</button>@endif
  </div>
@endif
