@import dev.bookpost.http.outbox.console.visit.Visit
@param Visit visit
@param String name
@param String type = "text"
@param String value = ""
@param Integer maxLength = null
@param String hint = null
@param boolean isRequired = false
<%-- A field with its mistake, if it has one. A browser's date field could not show that. --%>
!{var mistake = visit.parameters().mistakes().get(name);}
@if(mistake == null)
  <input id="${name}" name="${name}" type="${type}" maxlength="${maxLength}" value="${value}" placeholder="${hint}" autocomplete="off" required="${isRequired}">
@else
  <input id="${name}" name="${name}" value="${mistake.typed()}" aria-invalid="true" aria-describedby="${name}-mistake" autocomplete="off" required="${isRequired}" autofocus>
  <p class="err" id="${name}-mistake">${mistake.message()}</p>
@endif
