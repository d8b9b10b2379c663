package dev.bookpost.tests.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.runtime.Running;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.store.StoreFixture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Emails pass from a publishing process to a consuming one. */
@Tag("full")
@Tag("databases")
@OnDatabases({Dbms.MARIADB, Dbms.MYSQL})
class KafkaContract extends StoreFixture {

    @Test
    void emails_can_pass_through_kafka(@TempDir Path folder) throws IOException {
        try (TestKafka broker = TestKafka.start(folder)) {
            Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", "shop");
            List<UUID> ids = List.of(commit(welcome(ANN)), commit(welcome(ANN).text("x".repeat(50_000))));

            UUID excess = commit(welcome(ANN));
            for (KafkaTransport.Mode mode : List.of(KafkaTransport.Mode.PUBLISH, KafkaTransport.Mode.CONSUME)) {
                MailState expected = mode == KafkaTransport.Mode.PUBLISH ? MailState.PUBLISHED : MailState.SENT;
                outbox = builder()
                        .maxPerRecipient(2)
                        .keepContents(Duration.ofDays(1))
                        .kafka(new KafkaTransport("emails", client, mode))
                        .open();
                Eventually.within(
                        Duration.ofMinutes(2),
                        () -> ids.stream().allMatch(id -> status(id).state() == expected));
                outbox.close();
            }
            assertThat(status(excess).state()).isEqualTo(MailState.DEAD);
            assertThat(sent()).hasSize(2);

            outbox = builder()
                    .keepContents(Duration.ofDays(1))
                    .kafka(new KafkaTransport("emails", client, KafkaTransport.Mode.BOTH))
                    .open();
            UUID copy = outbox.resend(ids.getLast()).id();
            Eventually.within(Duration.ofMinutes(2), () -> status(copy).state() == MailState.SENT);
            outbox.close();
        }
        assertThat(sent()).hasSize(3).last().returns("x".repeat(50_000), MessageContent::text);
    }

    @Test
    void the_emails_of_every_kafka_mode_stay_away_from_an_application_that_sends_directly(@TempDir Path folder)
            throws IOException {
        FakeGateway direct = new FakeGateway();
        try (TestKafka broker = TestKafka.start(folder);
                Running processes = new Running()) {
            Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", "shop");
            processes.add(MailOutbox.builder(database.pool)
                    .sendsFor("blog")
                    .gateway(direct)
                    .open());
            List<UUID> ids = new ArrayList<>();
            for (KafkaTransport.Mode mode : KafkaTransport.Mode.values()) {
                outbox = processes.add(MailOutbox.builder(database.pool)
                        .sendsFor(mode.name())
                        .from("hello@shop.example")
                        .gateway(gateway)
                        .kafka(new KafkaTransport("emails", client, mode))
                        .open());
                ids.add(commit(welcome(ANN)));
            }

            Eventually.within(
                    Duration.ofMinutes(2),
                    () -> ids.stream().allMatch(id -> status(id).state() == MailState.SENT));
        }
        assertThat(direct.given()).isEmpty();
        assertThat(sent()).hasSize(3);
    }

    /** Throws one error on each thread of a Kafka client that registers a metric, as it does when it connects. */
    public static final class FailsOnce implements MetricsReporter {

        static final Set<String> THREADS = ConcurrentHashMap.newKeySet();

        @Override
        public void metricChange(KafkaMetric metric) {
            String thread = Thread.currentThread().getName();
            if (metric.metricName().group().endsWith("node-metrics") && THREADS.removeIf(thread::startsWith)) {
                throw new OutOfMemoryError("Thrown by the test");
            }
        }

        @Override
        public void init(List<KafkaMetric> metrics) {}

        @Override
        public void metricRemoval(KafkaMetric metric) {}

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    @Test
    void sending_resumes_after_an_error_in_each_kafka_client(@TempDir Path folder) throws IOException {
        FailsOnce.THREADS.addAll(List.of("kafka-admin-client-thread", "kafka-producer-network-thread", "outbox"));
        try (TestKafka broker = TestKafka.start(folder)) {
            Map<String, String> client = Map.of(
                    "bootstrap.servers", broker.address(),
                    "group.id", "shop",
                    "metric.reporters", FailsOnce.class.getName());
            UUID id = commit(welcome(ANN));
            outbox = builder()
                    .kafka(new KafkaTransport("emails", client, KafkaTransport.Mode.BOTH))
                    .open();

            Eventually.within(Duration.ofMinutes(2), () -> status(id).state() == MailState.SENT);
            outbox.close();
        }
        assertThat(FailsOnce.THREADS).isEmpty();
        assertThat(sent()).hasSize(1);
    }
}
