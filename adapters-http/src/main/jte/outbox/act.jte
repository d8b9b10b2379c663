@import dev.bookpost.domain.outbox.actionlog.LogEntry
@import dev.bookpost.http.outbox.console.visit.Words
@param Words words
@param LogEntry act
${words.text(words.firstKey("act." + act.kind(), "act.other"), act.emails(), act.operator().isEmpty() ? words.text("act.nobody") : act.operator())}
