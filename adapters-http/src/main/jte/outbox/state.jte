@import dev.bookpost.application.outbox.operations.EmailStatus
@import dev.bookpost.http.outbox.console.visit.Outcome
@import dev.bookpost.http.outbox.console.visit.Words
@param Words words
@param EmailStatus email
!{var outcome = Outcome.of(email, words);}
!{var marks = Outcome.marksOf(email, words);}
<span class="state ${outcome.tone()}">@template.outbox.icon(name = outcome.icon())${outcome.name()}</span>@if(!outcome.detail().isEmpty())<small>${outcome.detail()}</small>@endif@if(!marks.isEmpty())<small class="marks">${marks}</small>@endif@if(email.mayHaveArrived())<small class="warn">${words.text("mail.mayHaveArrived")}</small>@endif
