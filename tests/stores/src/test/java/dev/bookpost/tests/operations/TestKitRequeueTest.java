package dev.bookpost.tests.operations;

import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.testkit.InMemoryMailOutbox;
import dev.bookpost.tests.outbox.FakeGateway;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

class TestKitRequeueTest implements RequeueContract {

    private final FakeGateway gateway = new FakeGateway();
    private final InMemoryMailOutbox outbox = new InMemoryMailOutbox(gateway, Instant.EPOCH);

    @Override
    public MailOutbox outbox() {
        return outbox;
    }

    @Override
    public FakeGateway gateway() {
        return gateway;
    }

    @Override
    public UUID commitTogether(List<OutgoingEmail> emails) {
        return emails.stream()
                .map(email -> outbox.enqueue(null, email))
                .toList()
                .getFirst();
    }
}
