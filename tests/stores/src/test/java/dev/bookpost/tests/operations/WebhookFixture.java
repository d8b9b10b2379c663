package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Suppression;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.providers.EventSource;
import dev.bookpost.tests.providers.StandIn.Event;
import dev.bookpost.tests.providers.Webhook;
import dev.bookpost.tests.resend.LossConsole;
import dev.bookpost.tests.store.StoreFixture;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;

/** An outbox that sends through a stand-in for a provider, and takes that provider's events. */
abstract class WebhookFixture extends StoreFixture {

    final ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
    final LossConsole losses = new LossConsole(console);
    final List<String> complaints = new CopyOnWriteArrayList<>();
    private final List<EventSource> started = new ArrayList<>();
    EventSource provider;

    EventSource start(String name) {
        started.add(EventSource.of(name));
        return started.getLast();
    }

    MailOutboxBuilder through(String url) {
        return TestOutboxes.builderFor(database.store)
                .url(url)
                .from("hello@shop.example")
                .keepContents(Duration.ofDays(7))
                .onComplaint(complaints::add);
    }

    void use(String name) {
        provider = start(name);
        outbox = through(provider.url()).build();
    }

    @AfterEach
    void stopProviders() {
        started.forEach(EventSource::close);
        started.clear();
        complaints.clear();
    }

    UUID send(String recipient) {
        UUID id = commit(welcome(recipient));
        assertThat(outbox.sendDue()).isOne();
        return id;
    }

    static int receive(JdbcMailOutbox receiver, Webhook request) {
        return receiver.receiveWebhook(request.provider(), request::header, new ByteArrayInputStream(request.bytes()));
    }

    /** Posts an event about the email that was sent last. */
    void report(Event event) {
        assertThat(receive(outbox, provider.event(event, provider.accepted().getLast())))
                .isEqualTo(200);
        outbox.drain(Eventually.LONGEST); // until the listeners have had its event
    }

    List<String> suppressed() {
        return outbox.suppressions(null, 100).items().stream()
                .map(Suppression::address)
                .toList();
    }
}
