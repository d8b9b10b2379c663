package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Settings;
import dev.bookpost.domain.outbox.ActionResult;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.outbox.EmailFilter;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.outbox.FakeGateway;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The library runs on a store that a test gives it, and the service on a gateway. */
@Tag("slow")
class OtherStoreTest extends HostApplication {

    private final Set<String> called = ConcurrentHashMap.newKeySet();
    private final FakeGateway gateway = new FakeGateway();

    private OutboxStore recordingCalls(OutboxStore store) {
        called.clear();
        return (OutboxStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {OutboxStore.class}, (proxy, method, arguments) -> {
                    called.add(method.getName());
                    return method.invoke(store, arguments);
                });
    }

    @Test
    void the_library_needs_nothing_but_the_store() {
        outbox = TestOutboxes.builderFor(recordingCalls(new JooqOutboxStore(pool, "bookpost")))
                .gateway(gateway)
                .from("hello@shop.example")
                .open();

        UUID id = commit(welcome(ANN));
        outbox.wakeUp();

        Eventually.until(() -> state(id) == MailState.SENT && called.contains("applyDefaultRetention"));
        assertThat(called).contains("add", "call", "find");
    }

    @Test
    void the_library_operates_through_the_store() {
        outbox = TestOutboxes.builderFor(recordingCalls(new JooqOutboxStore(pool, "bookpost")))
                .gateway(gateway)
                .from("hello@shop.example")
                .build();
        UUID id = commit(welcome(ANN));

        assertThat(outbox.search(EmailFilter.all(), Set.of(MailState.PENDING), null, 1)
                        .items())
                .extracting(TrackedMail::id)
                .containsExactly(id);
        assertThat(outbox.tryRequeue(id)).isEqualTo(ActionResult.WRONG_STATE);
        assertThat(outbox.tryDiscard(id)).isEqualTo(ActionResult.DONE);
        assertThat(outbox.tryDiscard(UUID.randomUUID())).isEqualTo(ActionResult.NOT_FOUND);
    }

    @Test
    void the_service_sends_through_the_gateway() {
        Settings settings = new Settings();
        settings.dbUrl = DATABASE_URL;
        settings.outboxSchema = "bookpost";
        settings.roles = Set.of(Settings.ProcessRole.DISPATCHER);
        settings.mailFrom = new EmailAddress("hello@shop.example");
        UUID id = commit(welcome(ANN));

        Bookpost service = new Bookpost(settings, null, gateway);
        try (service) {
            Eventually.until(() -> state(id) == MailState.SENT);
        }
    }
}
