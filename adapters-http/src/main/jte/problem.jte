@import dev.bookpost.http.studio.pages.Form
@param Form form
!{var problem = form.problem() == null ? form.fault("key") : form.problem();}
@if(problem != null)
  <p class="panel bad" role="alert" tabindex="-1" autofocus>${problem}</p>
@endif
@if(form.waitsForAddress())@template.unconfirmed(page = form.page())@endif
