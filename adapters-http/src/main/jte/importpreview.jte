@import dev.bookpost.application.studio.importing.ImportPlan
@import dev.bookpost.http.studio.pages.memberdirectory.ImportForm
@import dev.bookpost.http.studio.pages.memberdirectory.ImportPreview
@param ImportPreview view
!{var page = view.form().page();}
!{var plan = view.plan();}
@template.screen(form = view.form(), title = page.text("import.preview"), content = @`
  <form class="stack loose" method="post" action="?update=1">
    <input type="hidden" name="file" value="${view.file()}">
    <input type="hidden" name="seen" value="${view.input().fingerprint()}">
    @if(plan != null)<input type="hidden" name="changes" value="${ImportForm.changedMembers(plan)}">@endif
    @for(var answer : view.answersElsewhere().entrySet())
      <input type="hidden" name="line${answer.getKey()}" value="${answer.getValue()}">
    @endfor
    @for(var answer : view.passesElsewhere().entrySet())
      <input type="hidden" name="pass${answer.getKey()}" value="${answer.getValue().toString()}">
    @endfor
    @if(view.unsaved())<p class="panel wait" role="alert">${view.whyUnsaved()}</p>@endif
    @if(!view.errors().isEmpty())
      <div class="panel bad stack tight" role="alert">
        <strong>${page.text("import.errors")}</strong>
        @for(var error : view.errors())<p>${error}</p>@endfor
      </div>
    @endif
    <div class="pair">
      @template.importchoices(view = view)
      @if(plan != null)
        <section class="stack">
          <h2>${page.text("import.result")}</h2>
          <dl class="stats">
            <div><dt>${page.text("import.CREATED")}</dt><dd>${page.text("number", plan.created().size())}</dd></div>
            <div><dt>${page.text("import.UPDATED")}</dt><dd>${page.text("number", plan.with(ImportPlan.Status.UPDATED).size())}</dd></div>
            <div><dt>${page.text("import.UNCHANGED")}</dt><dd>${page.text("number", view.untouched())}</dd></div>
            <div><dt>${page.text("import.passes")}</dt><dd>${page.text("number", plan.passes().size())}</dd></div>
          </dl>
          @if(plan.unusablePasses() > 0)<p class="panel wait">${page.text("import.idle", plan.unusablePasses())}</p>@endif
          @if(view.toCheck() > 0)<p class="state wait">${page.text("import.check", view.toCheck())}</p>@endif
          <p class="soft">${page.text("import.sample")}</p>
          <div class="line">
            <button class="go" formaction="?save=1">${page.text("import.save")}</button>
            @if(view.invitations() > 0)
              <button formaction="?save=1&invite=1">${page.text("import.invite", view.invitations())}</button>
            @endif
          </div>
          @template.importentries(view = view)
        </section>
      @endif
    </div>
  </form>
`)
