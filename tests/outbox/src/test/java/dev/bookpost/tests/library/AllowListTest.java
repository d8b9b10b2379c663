package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxMetrics;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.kafka.TestKafka;
import dev.bookpost.tests.smtp.MockProvider;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A staging system starts on a copy of the production queue. */
class AllowListTest extends HostApplication {

    private static final String[] ALLOWED = {"Ann@Mail.Example", "*@shop.example"};
    private static final String COLLEAGUE = "dev@shop.example";
    private static final List<String> CUSTOMERS = List.of(
            "bob@mail.example",
            "joann@mail.example",
            "ann+shop@mail.example",
            "ann@mail.example.org",
            "dev@eu.shop.example",
            "dev@myshop.example",
            "dev@shop.example.org",
            "dev@shöp.example",
            "shop.example@other.example",
            "bob%mail.example@shop.example");

    /** A hundred messages with 140 recipients, of whom 30 are allowed. */
    private void queueProductionEmails() throws SQLException {
        try (Connection connection = begin()) {
            for (int i = 0; i < 100; i++) {
                String customer = CUSTOMERS.get(i / 10);
                OutgoingEmail email = switch (i % 10) {
                    case 0 -> welcome(ANN).cc(customer).bcc("archive@other.example");
                    case 1 -> welcome(customer).cc(COLLEAGUE);
                    case 2 -> welcome(customer).bcc("ANN@mail.example");
                    default -> welcome(customer);
                };
                outbox.enqueue(connection, email);
            }
            connection.commit();
        }
    }

    private void runUntil(MailState state, int emails, MailOutboxBuilder process) {
        try (JdbcMailOutbox running = process.open()) {
            Eventually.within(
                    Duration.ofMinutes(2),
                    () -> running.list(Set.of(state), null, 200).items().size() == emails);
        }
    }

    /** The primary takes ten emails and then has no quota left. Both servers note every RCPT. */
    private MailOutboxBuilder withFallback(MockProvider fallback, List<String> seen) {
        provider.script = (stage, argument) -> {
            if (stage.equals("RCPT")) {
                seen.add(argument.toLowerCase(Locale.ROOT));
            }
            return stage.equals("MAIL") && provider.accepted.size() >= 10
                    ? "454 Throttling failure: Daily message quota exceeded"
                    : null;
        };
        fallback.script = (stage, argument) -> {
            if (stage.equals("RCPT")) {
                seen.add(argument.toLowerCase(Locale.ROOT));
            }
            return null;
        };
        return builder()
                .retryDelay(Duration.ofSeconds(1))
                .fallbackUrl("smtp://127.0.0.1:" + fallback.port() + "?security=none");
    }

    private void assertOnlyAllowedWereSent(MockProvider fallback, List<String> seen) {
        assertThat(seen).hasSize(30).containsOnly(ANN, COLLEAGUE);
        assertThat(provider.accepted).isNotEmpty();
        assertThat(fallback.accepted).isNotEmpty();
        List<CapturedEmail> captured = outbox.listCaptured(null, 200).items();
        assertThat(captured).hasSize(110).map(CapturedEmail::recipient).doesNotContain(ANN, COLLEAGUE);
        assertThat(outbox.deliveries(captured.stream().map(CapturedEmail::id).toList())
                        .values())
                .hasSize(110)
                .allMatch(delivery -> delivery.provider().equals("capture"));
    }

    @Test
    void the_mail_server_and_the_fallback_see_only_allowed_recipients() throws IOException, SQLException {
        queueProductionEmails();
        List<String> seen = new CopyOnWriteArrayList<>();
        try (MockProvider fallback = new MockProvider()) {
            runUntil(MailState.SENT, 140, withFallback(fallback, seen).allowedRecipients(ALLOWED));

            assertOnlyAllowedWereSent(fallback, seen);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    @Tag("servers")
    void through_kafka_either_the_publisher_or_the_consumer_may_have_the_list(
            boolean isOnPublisher, @TempDir Path folder) throws IOException, SQLException {
        queueProductionEmails();
        List<String> seen = new CopyOnWriteArrayList<>();
        try (TestKafka broker = TestKafka.start(folder);
                MockProvider fallback = new MockProvider()) {
            Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", "shop");
            MailOutboxBuilder publisher =
                    builder().kafka(new KafkaTransport("emails", client, KafkaTransport.Mode.PUBLISH));
            MailOutboxBuilder consumer = withFallback(fallback, seen);
            (isOnPublisher ? publisher : consumer).allowedRecipients(ALLOWED);

            runUntil(MailState.PUBLISHED, isOnPublisher ? 30 : 140, publisher);
            runUntil(
                    MailState.SENT,
                    140,
                    consumer.kafka(new KafkaTransport("emails", client, KafkaTransport.Mode.BOTH)));

            assertOnlyAllowedWereSent(fallback, seen);
        }
    }

    @Test
    void the_log_events_and_metrics_identify_a_capture() {
        List<String> events = new CopyOnWriteArrayList<>();
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        try (LogRecorder log = new LogRecorder("dev.bookpost")) {
            outbox = builder()
                    .allowedRecipients(ALLOWED)
                    .metrics(new OutboxMetrics(registry))
                    .listener(event -> events.add(event.type() + " " + event.recipient()))
                    .build();
            commit(welcome(ANN));
            UUID captured = commit(welcome("bob@mail.example").kind("receipt"));
            outbox.sendDue();
            outbox.close();

            assertThat(log.messages())
                    .anyMatch(line -> line.contains("only to the allowed recipients"))
                    .containsOnlyOnce("Email " + captured + " (receipt) was captured instead of being sent");
        }
        assertThat(events).containsExactly("SENT " + ANN, "CAPTURED bob@mail.example", "SENT bob@mail.example");
        assertThat(registry.counter("bookpost.mails.captured").count()).isOne();
        assertThat(registry.counter("bookpost.mail.attempts", "outcome", "captured")
                        .count())
                .isOne();
        assertThat(registry.counter("bookpost.mail.attempts", "outcome", "delivered")
                        .count())
                .isOne();
    }

    @Test
    void capture_is_off_by_default_and_is_refused_as_or_with_a_fallback() {
        assertThat(outbox.captureMode()).isEqualTo(CaptureMode.OFF);
        assertThatThrownBy(builder().fallbackUrl("capture://default")::build)
                .hasMessageContaining("cannot be the fallback");
        assertThatThrownBy(MailOutbox.builder(pool).url("capture://default").fallbackUrl("smtp://127.0.0.1")::build)
                .hasMessageContaining("cannot have a fallback");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "*",
                "shop.example",
                "@shop.example",
                "*@*.example",
                "dev*@shop.example",
                "Ann <ann@mail.example>"
            })
    void an_empty_list_or_an_entry_that_is_no_whole_address_or_domain_is_refused(String entry) {
        assertThatThrownBy(() -> builder().allowedRecipients(entry)).isInstanceOf(IllegalArgumentException.class);
    }
}
