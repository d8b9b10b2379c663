@param MemberPage.View view
!{var form = view.newPassForm();}
!{var page = form.page();}
<form class="panel stack" method="post" action="?">
  <h3>${page.text("pass.new")}</h3>
  <input type="hidden" name="key" value="${form.key()}">
  @template.passterms(form = form, visits = page.text("pass.visits"))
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
