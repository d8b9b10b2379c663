@import dev.bookpost.http.studio.pages.Form
@import gg.jte.Content
@param Form form
@param String title
@param Content actions = null
@param String script = "once.js"
@param Content content
@template.layout(page = form.page(), title = title, script = script, content = @`
  <div class="stack loose">
    <div class="line"><h1>${title}</h1><div class="line end">${actions}</div></div>
    @template.done(form = form)
    @template.problem(form = form)
    ${content}
  </div>
`)
