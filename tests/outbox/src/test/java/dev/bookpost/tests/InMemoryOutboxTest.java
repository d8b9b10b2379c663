package dev.bookpost.tests;

import dev.bookpost.domain.outbox.NewMail;
import dev.bookpost.domain.outbox.OutboxTransactions;
import dev.bookpost.testkit.InMemoryOutbox;
import dev.bookpost.testkit.OutboxContract;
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
