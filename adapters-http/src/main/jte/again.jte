@import dev.bookpost.http.studio.pages.Form
@param Form form
<div class="panel wait line" role="alert">
  <p>${form.fault("again")}</p>
  <button name="again" value="1">${form.page().text("book.again")}</button>
</div>
