package dev.bookpost.tests.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.OutboxEvent;
import dev.bookpost.outbox.OutboxTracing;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.testkit.RecordingGateway;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.bounces.Reports;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Listeners, encryption, tracing, alerts, and emails with several recipients. */
class LibraryOperationsTest extends HostApplication {

    private static final String KEY = "0123456789abcdef0123456789abcdef";

    private final List<OutboxEvent> events = new CopyOnWriteArrayList<>();

    @BeforeEach
    void forgetEvents() {
        events.clear();
    }

    private String storedPayloads() {
        return db.fetch(
                        "select payload::text from bookpost.email_outbox union all select payload::text from bookpost.email_content")
                .getValues(0)
                .toString();
    }

    @Test
    void listeners_hear_how_each_email_ended() throws IOException {
        provider.script =
                (stage, argument) -> stage.equals("RCPT") && argument.startsWith("gone") ? "550 5.1.1 Unknown" : null;
        outbox = builder().listener(events::add).build();
        UUID sent = commit(welcome(ANN));
        UUID dead = commit(welcome("gone@mail.example"));
        UUID discarded = commit(welcome("unwanted@mail.example"));
        outbox.discard(discarded);
        outbox.sendDue();
        UUID bounced = commit(welcome("bounced@mail.example"));
        outbox.sendDue();
        outbox.recordBounce(bounced, BounceType.HARD, "550 5.1.1 Unknown");
        UUID suppressed = commit(welcome("bounced@mail.example"));
        UUID expired = commit(welcome(ANN).expiresAt(Instant.EPOCH));
        outbox.sendDue();
        String bounce = Reports.bounce(
                ANN, "failed", "5.2.2", provider.accepted.getFirst().source().split("\r\n\r\n")[0]);
        outbox.readBounce(new ByteArrayInputStream(bounce.getBytes(UTF_8)));

        outbox.close();

        assertThat(events)
                .extracting(OutboxEvent::type, OutboxEvent::id, OutboxEvent::reason)
                .containsExactlyInAnyOrder(
                        tuple(OutboxEvent.Type.SENT, sent, null),
                        tuple(OutboxEvent.Type.DEAD, dead, Reason.NO_SUCH_ADDRESS),
                        tuple(OutboxEvent.Type.DISCARDED, discarded, Reason.OPERATOR),
                        tuple(OutboxEvent.Type.DISCARDED, suppressed, Reason.SUPPRESSED),
                        tuple(OutboxEvent.Type.EXPIRED, expired, null),
                        tuple(OutboxEvent.Type.SENT, bounced, null),
                        tuple(OutboxEvent.Type.BOUNCED, bounced, null),
                        tuple(OutboxEvent.Type.BOUNCED, sent, null));
    }

    @Test
    void a_listener_that_blocks_or_throws_affects_neither_sending_nor_other_listeners() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        outbox = builder()
                .listener(event -> {
                    release.join();
                    throw new IllegalStateException("A bug in the application");
                })
                .listener(events::add)
                .open();
        for (int i = 0; i < 2; i++) {
            UUID id = commit(welcome(ANN));
            outbox.wakeUp();
            Eventually.until(() -> state(id) == MailState.SENT);
        }

        release.complete(null);

        Eventually.until(() -> events.size() == 2);
    }

    @Test
    void encrypted_contents_are_sent_only_by_a_process_with_the_key() throws MessagingException, IOException {
        String text = "https://shop.example/reset?token=secret-link " + "한😀".repeat(30_000);
        outbox = builder().secretKey(KEY).build();
        UUID id = commit(welcome("Ann@mail.example").subject("secret-subject").text(text));
        commit(welcome(ANN).text("secret-link").cc("bob@mail.example"));
        assertThat(storedPayloads()).doesNotContain("secret-");

        try (JdbcMailOutbox otherKey = builder().secretKey(KEY + "!").build();
                JdbcMailOutbox noKey = builder().build()) {
            for (JdbcMailOutbox other : List.of(otherKey, noKey)) {
                assertThat(other.sendDue()).isZero();
                db.execute("update bookpost.email_outbox set next_attempt_at = now()");
            }
        }
        assertThat(outbox.status(id).orElseThrow().attempts()).isZero();

        assertThat(outbox.sendDue()).isEqualTo(3);
        assertThat(provider.recipients()).containsExactly("Ann@mail.example", ANN, "bob@mail.example");
        assertThat(parse(provider.accepted.getFirst()).getContent().toString().strip())
                .isEqualTo(text);
    }

    private static MimeMessage parse(MockProvider.Accepted email) throws MessagingException {
        return new MimeMessage(null, new ByteArrayInputStream(email.source().getBytes(UTF_8)));
    }

    @Test
    void every_recipient_sees_the_names_and_cc_but_not_bcc() throws MessagingException {
        OutgoingEmail email = OutgoingEmail.to(ANN, "김, \"Ann\"")
                .cc("Bob@mail.example", "=?UTF-8?Q?x?=")
                .cc("eve@mail.example")
                .bcc("hidden@mail.example")
                .subject("Hi")
                .text("Hi")
                .dedupKey("once");
        UUID id = commit(email);

        assertThat(commit(email)).isEqualTo(id);
        assertThat(db.fetchCount(DSL.table("bookpost.email_content"))).isOne();
        assertThat(outbox.sendDue()).isEqualTo(4);
        assertThat(outbox.status(id).orElseThrow().recipient()).isEqualTo(ANN);
        assertThat(provider.recipients())
                .containsExactly(ANN, "Bob@mail.example", "eve@mail.example", "hidden@mail.example");
        for (MockProvider.Accepted copy : provider.accepted) {
            assertThat(Stream.of(parse(copy).getAllRecipients()).map(InternetAddress.class::cast))
                    .extracting(InternetAddress::getAddress, InternetAddress::getPersonal)
                    .containsExactly(
                            tuple(ANN, "김, \"Ann\""),
                            tuple("Bob@mail.example", "=?UTF-8?Q?x?="),
                            tuple("eve@mail.example", null));
        }
    }

    @Test
    void emails_with_unusual_addresses_envelopes_and_inline_images_are_sent() {
        commit(welcome(ANN).header("X-Envelope", "\"envelope\": {}").attach("a.png", "image/png", new byte[1]));
        commit(welcome("Ann@mail.example"));
        commit(welcome("ops@mailhub"));
        commit(welcome(ANN).from("app@localhost"));
        commit(welcome(ANN).envelopeFrom("<>"));
        commit(welcome(ANN).html("<img src=cid:a.png>").attach("a.png", "image/png", new byte[1]));
        commit(OutgoingEmail.to(ANN, "Ann").subject("Hi").text("Hi"));

        assertThat(outbox.sendDue()).isEqualTo(7);
        assertThat(provider.accepted.get(4).sender()).isEmpty();
        assertThat(provider.accepted.get(5).sender()).isEqualTo("hello@shop.example");
    }

    @Test
    void retention_deletes_contents_whose_last_emails_were_deleted_at_the_same_time() throws SQLException {
        commit(welcome(ANN).cc("bob@mail.example"));
        try (Connection first = begin();
                Connection second = begin()) {
            DSL.using(first).execute("delete from bookpost.email_outbox where recipient like 'ann%'");
            DSL.using(second).execute("delete from bookpost.email_outbox where recipient like 'bob%'");
            first.commit();
            second.commit();
        }
        assertThat(storedPayloads()).contains("Hello");

        outbox.start();

        Eventually.until(() -> storedPayloads().equals("[]"));
    }

    @Test
    void the_send_continues_the_trace_in_another_process_and_survives_a_failing_handler() {
        List<Observation.Context> stopped = new CopyOnWriteArrayList<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onStart(Observation.Context context) {
                if (context instanceof SenderContext<?> sender) {
                    sender.getSetter().set(null, "traceparent", "00-abc-def-01");
                    sender.getSetter().set(null, "baggage", "x".repeat(20_000));
                }
            }

            @Override
            public void onStop(Observation.Context context) {
                stopped.add(context);
                if (context instanceof ReceiverContext) {
                    throw new IllegalStateException("A bug in the handler");
                }
            }
        });
        outbox = builder().tracing(new OutboxTracing(registry)).build();
        UUID id = commit(welcome(ANN));

        try (JdbcMailOutbox other =
                builder().tracing(new OutboxTracing(registry)).build()) {
            assertThat(other.sendDue()).isOne();
        }

        assertThat(provider.accepted).hasSize(1);
        assertThat(((ReceiverContext<?>) stopped.getLast()).getCarrier())
                .isEqualTo(Map.of("traceparent", "00-abc-def-01"));
        assertThat(stopped)
                .hasSize(2)
                .allSatisfy(context -> assertThat(context.getAllKeyValues().toString())
                        .contains(id.toString())
                        .doesNotContain("@"));
    }

    @ParameterizedTest
    @CsvSource({"traceparent, 00-%s-00f067aa0ba902b7-01", "b3, %s-00f067aa0ba902b7-1", "X-B3-TraceId, %s"})
    void a_dead_email_has_a_failed_span_and_a_warning_with_its_trace_id(String header, String format) {
        String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
        List<Observation.Context> stopped = new CopyOnWriteArrayList<>();
        ObservationRegistry registry = ObservationRegistry.create();
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public boolean supportsContext(Observation.Context context) {
                return true;
            }

            @Override
            public void onStart(Observation.Context context) {
                if (context instanceof SenderContext<?> sender) {
                    sender.getSetter().set(null, header, format.formatted(trace));
                }
            }

            @Override
            public void onStop(Observation.Context context) {
                stopped.add(context);
            }
        });
        outbox = builder().tracing(new OutboxTracing(registry)).secretKey(KEY).build();
        provider.answer("RCPT", "550 5.1.1 <" + ANN + "> does not exist");
        commit(welcome(ANN));

        try (LogRecorder log = new LogRecorder("dev.bookpost.application.outbox.runtime.GivenUpLog")) {
            outbox.sendDue();

            assertThat(log.messages()).singleElement().asString().contains("is dead", trace);
        }
        assertThat(stopped.getFirst().getError()).isNull();
        assertThat(stopped.getLast().getError()).hasMessageContaining("5.1.1").hasMessageNotContaining(ANN);
        assertThat(stopped.getLast().getHighCardinalityKeyValue("reply.code").getValue())
                .isEqualTo("550");
    }

    @Test
    void a_role_with_grants_on_the_tables_of_0_3_keeps_working_after_the_upgrade() throws SQLException {
        Sql database = ReleasedDatabase.LIBRARY_3.load();
        String role = "shop" + System.nanoTime();
        database.execute("""
                create role %1$s;
                grant usage on schema bookpost to %1$s;
                grant select, insert, update, delete on all tables in schema bookpost to %1$s;
                delete from bookpost.email_outbox""".formatted(role));
        try (HikariDataSource owner = TestDatabase.pool(database.url());
                HikariDataSource application = new HikariDataSource()) {
            MailOutbox.builder(owner).build().close();
            application.setJdbcUrl(database.url());
            application.setMaximumPoolSize(2);
            application.setConnectionInitSql("set role " + role);
            try (JdbcMailOutbox limited = MailOutbox.builder(application)
                            .skipMigrations()
                            .gateway(new RecordingGateway())
                            .from("hello@shop.example")
                            .build();
                    Connection connection = application.getConnection()) {
                connection.setAutoCommit(false);
                limited.enqueue(connection, welcome(ANN).cc("bob@mail.example"));
                connection.commit();

                assertThat(limited.sendDue()).isEqualTo(2);
            }
        }
    }
}
