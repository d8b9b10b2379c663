@import dev.bookpost.domain.outbox.OperatorRepository.Change
@import dev.bookpost.http.outbox.internal.visit.Words
@param Words words
@param Change act
${words.text(words.firstKey("act." + act.kind(), "act.other"), act.mails(), act.operator().isEmpty() ? words.text("act.nobody") : act.operator())}
