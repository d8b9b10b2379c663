@import dev.bookpost.domain.studio.booking.Resource
@import dev.bookpost.http.studio.pages.Form
@import dev.bookpost.http.studio.pages.ResourceDays
@import java.util.List
@param Form form
@param List<Resource> resources
!{var page = form.page();}
@if(!resources.isEmpty())
  <fieldset class="stack tight">
    <legend>${page.text("pass.resources")}</legend>
    <%-- Without this, a form with nothing ticked would look like one that has no list. --%>
    <input type="hidden" name="resourceIds" value="">
    @for(var resource : resources)
      !{var id = resource.id().toString();}
      <label class="check">
        <input type="checkbox" name="resourceIds" value="${id}" checked="${form.all("resourceIds").contains(id)}">
        <span>${page.text(resource.name())} <span class="soft small">${resource.archived() ? page.text("setting.archived") : new ResourceDays(page, resource).text()}</span></span>
      </label>
    @endfor
    <p class="hint">${page.text("pass.resources.hint")}</p>
  </fieldset>
@endif
@if(form.fault("resourceIds") != null)<p class="err" role="alert">${form.fault("resourceIds")}</p>@endif
