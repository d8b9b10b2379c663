@param MemberPage.View view
!{var form = view.form();}
!{var page = form.page();}
<form class="panel stack" method="post">
  <input type="hidden" name="key" value="${form.key()}">
  <div class="fields">
    @template.input(form = form, id = "visits", label = page.text("pass.visits"), type = "number", value = "10")
    @template.input(form = form, id = "validFrom", label = page.text("pass.validFrom"), type = "date")
    @template.input(form = form, id = "validUntil", label = page.text("pass.validUntil"), type = "date")
  </div>
  @if(view.passResources().isEmpty())
    <p class="hint">${page.text("pass.unused")}</p>
  @else
    <fieldset class="stack tight">
      <legend>${page.text("pass.resources")}</legend>
      @for(var resource : view.passResources())
        !{var id = resource.id().toString();}
        <label class="check">
          <input type="checkbox" name="resourceIds" value="${id}" checked="${form.all("resourceIds").contains(id)}">
          ${page.text(resource.name())}
        </label>
      @endfor
    </fieldset>
  @endif
  <div><button name="action" value="issue">${page.text("pass.issue")}</button></div>
</form>
