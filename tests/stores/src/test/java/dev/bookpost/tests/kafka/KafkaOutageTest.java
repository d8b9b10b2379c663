package dev.bookpost.tests.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.kafka.outbox.TopicLayout;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.blame.OutageContract;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;

/** The promises also hold when emails pass through Kafka. */
@Tag("full")
@Tag("databases")
@OnDatabases(Dbms.POSTGRESQL)
class KafkaOutageTest extends OutageContract {

    private TestKafka broker;
    private TopicLayout layout;

    @BeforeParameterizedClassInvocation(injectArguments = false)
    void startBroker(@TempDir Path folder) throws IOException {
        broker = TestKafka.start(folder);
    }

    @BeforeEach
    void useDefaultLayout() {
        layout = TopicLayout.DEFAULT;
    }

    @AfterParameterizedClassInvocation
    void stopBroker() throws IOException {
        broker.close();
    }

    @Override
    protected MailOutboxBuilder sendingTo(String url) {
        return sendingTo(url, UUID.randomUUID().toString(), KafkaTransport.Mode.BOTH);
    }

    private MailOutboxBuilder sendingTo(String url, String name, KafkaTransport.Mode mode) {
        Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", name);
        // Kafka's timeouts follow the send deadline, which the lease must exceed.
        // A slow broker must not add an outage to the one under test.
        return super.sendingTo(url)
                .lease(Duration.ofMinutes(4))
                .sendDeadline(Duration.ofMinutes(3))
                .kafka(new KafkaTransport(name, client, mode, layout));
    }

    /** Kafka keeps the publisher's order only within a partition. */
    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked") // this override replaces the inherited test
    protected void resets_take_freed_quota_before_a_newsletter() {
        layout = new TopicLayout(1, null, null);
        super.resets_take_freed_quota_before_a_newsletter();
    }

    @Test
    void a_consumer_sends_in_the_order_of_publication_and_not_of_enqueueing() {
        layout = new TopicLayout(1, null, null);
        String topic = UUID.randomUUID().toString();
        List<String> newsletter =
                IntStream.range(0, 25).mapToObj(i -> i + "@news.example").toList();
        List<UUID> ids = new ArrayList<>();
        newsletter.forEach(address -> ids.add(commit(welcome(address).bulk())));
        ids.add(commit(welcome(ANN)));
        try (JdbcMailOutbox publisher = sendingTo(urlOf(smtp), topic, KafkaTransport.Mode.PUBLISH)
                .connections(1)
                .build()) {
            publisher.start();
            Eventually.until(() -> ids.stream().allMatch(id -> status(id).state() == MailState.PUBLISHED));
        }
        // As if one transaction had stored all the publications.
        Jdbc.query(database.pool, "update bookpost.email_outbox set next_attempt_at = now() + interval '10 minutes'");

        try (JdbcMailOutbox consumer = sendingTo(urlOf(smtp), topic, KafkaTransport.Mode.CONSUME)
                .connections(1)
                .build()) {
            consumer.start();
            assertSent(ids);
        }

        assertThat(smtp.recipients()).startsWith(ANN).endsWith(newsletter.toArray(String[]::new));
    }

    @Test
    void emails_in_all_partitions_are_sent_once_when_the_quota_is_freed() {
        AtomicInteger free = new AtomicInteger();
        List<UUID> waiting = queueNewsletterAndResetsWithoutQuota(free);

        free.set(Integer.MAX_VALUE);

        assertSent(waiting);
        assertThat(smtp.recipients()).hasSameSizeAs(waiting).doesNotHaveDuplicates();
    }
}
