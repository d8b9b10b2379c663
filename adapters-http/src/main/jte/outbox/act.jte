@import dev.bookpost.domain.outbox.MailDesk.Act
@import dev.bookpost.http.outbox.internal.Words
@param Words words
@param Act act
${words.text("act." + act.kind(), act.mails(), act.operator().isEmpty() ? words.text("act.nobody") : act.operator())}
