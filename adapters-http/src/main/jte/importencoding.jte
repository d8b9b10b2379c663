@import dev.bookpost.http.studio.pages.memberdirectory.ImportPages.EncodingQuestion
@param EncodingQuestion question
!{var choice = question.choice();}
!{var page = choice.form().page();}
@template.screen(form = choice.form(), title = page.text("import"), content = @`
  <form class="stack mid" method="post" action="?update=1">
    <input type="hidden" name="file" value="${question.file()}">
    <p class="panel wait">${page.text("import.encoding.unclear")}</p>
    <fieldset class="stack question">
      <legend>${page.text("import.encoding.question")}</legend>
      @for(var example : choice.examples().entrySet())
        <label class="check">
          <input type="radio" name="encoding" value="${example.getKey()}" required>
          <span><strong>${example.getValue()}</strong><br><span class="soft small">${choice.name(example.getKey())}</span></span>
        </label>
      @endfor
    </fieldset>
    <div class="line"><button class="go">${page.text("texts.preview")}</button><a href="?">${page.text("import.other")}</a></div>
  </form>
`)
