package dev.bookpost.tests.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.kafka.TestKafka;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.spring.SpringHost;
import dev.bookpost.tests.store.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The starter and the Kafka transport set a restored queue aside too. */
@Tag("slow")
class StarterAndKafkaTest {

    @Nested
    class Starter extends SpringHost {

        @Test
        void a_process_that_does_not_send_records_the_restore_so_that_starting_a_sender_is_safe() {
            start("bookpost.outbox.dispatch=false").send(message("old@mail.example"));
            context.close();
            OutboxTables.of(pool).markRestored();

            start("bookpost.outbox.dispatch=false").send(message("new@mail.example"));
            JdbcMailOutbox outbox = context.getBean(JdbcMailOutbox.class);
            assertThat(new ConsoleClient(() -> OutboxConsole.builder(outbox)).page("/"))
                    .contains("No dispatcher is running", "1 email is queued", "Review the restored emails");
            start();

            awaitAccepted(1);
            assertThat(provider.recipients()).containsExactly("new@mail.example");
            assertThat(outbox.stats().dead()).isOne();
        }
    }

    @Nested
    @OnDatabases(Dbms.POSTGRESQL)
    class Kafka extends StoreFixture {

        @Test
        void a_record_from_before_the_restore_sends_nothing(@TempDir Path folder) throws IOException {
            try (TestKafka broker = TestKafka.start(folder)) {
                Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", "shop");
                UUID old = commit(welcome(ANN));
                outbox = builder()
                        .kafka(new KafkaTransport("emails", client, KafkaTransport.Mode.PUBLISH))
                        .open();
                await(old, MailState.PUBLISHED);
                outbox.close();
                OutboxTables.of(database.pool).markRestored();

                outbox = builder()
                        .kafka(new KafkaTransport("emails", client, KafkaTransport.Mode.BOTH))
                        .open();
                await(old, MailState.DEAD);
                UUID fresh = commit(welcome(ANN));
                await(fresh, MailState.SENT);
                assertThat(gateway.given()).extracting(Mail::id).containsExactly(fresh);

                outbox.requeue(old);
                await(old, MailState.SENT);
                outbox.close();
                assertThat(gateway.given()).extracting(Mail::id).containsExactly(fresh, old);
            }
        }

        private void await(UUID id, MailState state) {
            Eventually.within(Duration.ofMinutes(2), () -> status(id).state() == state);
        }
    }
}
