@import dev.bookpost.domain.outbox.Attempt
@import dev.bookpost.http.outbox.console.email.EmailPage
@import dev.bookpost.http.outbox.console.visit.Words
@import java.util.List
@param Words words
@param List<Attempt> attempts
@for(var attempt : attempts)
  !{var step = EmailPage.stepOf(attempt);}
  <li class="${step.tone()}">@template.outbox.icon(name = step.icon())<strong>${words.text("attempt." + step.key())}</strong> <span class="soft small">${words.timeWithSeconds(attempt.at())}</span><pre>${attempt.text()}</pre></li>
@endfor
