@import dev.bookpost.http.studio.pages.Form
@import gg.jte.Content
@param Form form
@param String title
@param String hint
@param Content content
<%-- Open after a refusal, so that no field with an error is hidden. --%>
<details class="fold" open="${!form.faults().isEmpty()}">
  <summary>@template.icon(name = "right")<span><strong>${title}</strong><br><span class="soft small">${hint}</span></span></summary>
  <div class="stack">${content}</div>
</details>
