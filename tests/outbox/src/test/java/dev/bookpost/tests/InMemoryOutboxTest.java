package dev.bookpost.tests;

import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.testkit.InMemoryOutbox;
import dev.bookpost.tests.outbox.OutboxContract;
import java.time.Duration;

class InMemoryOutboxTest extends OutboxContract {

    private final InMemoryOutbox outbox = new InMemoryOutbox();

    @Override
    protected OutboxTransactions outbox() {
        return outbox;
    }

    @Override
    protected void add(NewMail mail) {
        outbox.add(mail);
    }

    @Override
    protected void passTime(Duration time) {
        outbox.advance(time);
    }
}
