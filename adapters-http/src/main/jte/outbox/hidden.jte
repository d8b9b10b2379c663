@import dev.bookpost.http.outbox.console.visit.Visit
@param Visit visit
@for(var field : visit.hiddenFields().entrySet())<input type="hidden" name="${field.getKey()}" value="${field.getValue()}">@endfor
