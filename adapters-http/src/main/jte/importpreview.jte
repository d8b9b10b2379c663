@param ImportPages.Preview view
!{var page = view.form().page();}
!{var outcome = view.outcome();}
@template.screen(form = view.form(), title = page.text("import.preview"), content = @`
  <dl class="stats">
    <div><dt>${page.text("import.created")}</dt><dd>${page.text("number", outcome.created().size())}</dd></div>
    <div><dt>${page.text("import.updated")}</dt><dd>${page.text("number", outcome.updated().size())}</dd></div>
    <div><dt>${page.text("import.unchanged")}</dt><dd>${page.text("number", outcome.unchanged())}</dd></div>
  </dl>
  @if(!view.ignored().isEmpty())
    <p class="panel wait">${page.text("import.ignored", String.join(", ", view.ignored()))}</p>
  @endif
  <form class="line" method="post" action="?save=1">
    <input type="hidden" name="file" value="${view.file()}">
    <button class="go">${page.text("import.save")}</button>
    @if(view.invitations() > 0)
      <button formaction="?save=1&invite=1">${page.text("import.invite", view.invitations())}</button>
    @endif
    <a href="?">${page.text("import.other")}</a>
  </form>
  <p class="soft">${page.text("import.sample")}</p>
  <ul class="rows">
    @for(var update : view.updated())
      <li>
        <div>${view.describe(update.after())}<br><del class="soft small">${view.describe(update.before())}</del></div>
        <span class="soft small">${page.text("import.updated")}</span>
      </li>
    @endfor
    @for(var member : view.created())
      <li><div>${view.describe(member)}</div><span class="soft small">${page.text("import.created")}</span></li>
    @endfor
  </ul>
`)
