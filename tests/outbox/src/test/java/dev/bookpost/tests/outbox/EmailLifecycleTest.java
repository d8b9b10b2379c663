package dev.bookpost.tests.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.KafkaTransport;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.kafka.TestKafka;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The outbox's whole job with its default settings, on PostgreSQL, SMTP and Kafka. Start reading the tests here. */
class EmailLifecycleTest {
    private static final String ANN = "ann@mail.example";
    private static final String BOB = "bob@mail.example";
    private static final Sql DATABASE = Sql.emptyDatabase();

    /** A claim that waits for a locked row fails, instead of hanging the test. */
    @AutoClose
    private static final HikariDataSource POOL = TestDatabase.pool(DATABASE.url() + "&options=-clock_timeout=10s");

    @AutoClose
    private final MockProvider mailServer = new MockProvider();

    @AutoClose
    private final JdbcMailOutbox outbox = builder().build();

    private MailOutboxBuilder builder() {
        return MailOutbox.builder(POOL)
                .smtp(MailServer.unencrypted("127.0.0.1", mailServer.port()))
                .from("hello@shop.example");
    }

    @BeforeAll
    static void createTheApplicationsTable() {
        DATABASE.execute("create table member (address text primary key)");
    }

    @BeforeEach
    void empty() {
        DATABASE.execute("truncate member, bookpost.email_outbox");
    }

    @Test
    void a_commit_sends_the_email_and_deletes_its_row() throws SQLException {
        outbox.start();

        UUID id = signUp(ANN);

        Eventually.until(() -> state(id) == MailState.SENT);
        assertThat(mailServer.accepted).singleElement().satisfies(email -> {
            assertThat(email.recipient()).isEqualTo(ANN);
            assertThat(email.source()).contains("Subject: Welcome");
        });
        assertThat(DATABASE.count("bookpost.email_outbox")).isZero();
    }

    @Test
    void nothing_is_sent_before_the_commit_or_after_a_rollback() throws SQLException {
        try (Connection transaction = begin()) {
            signUp(transaction, ANN);
            assertThat(outbox.sendDue()).isZero();
            transaction.rollback();
        }

        assertThat(outbox.sendDue()).isZero();
        assertThat(DATABASE.count("bookpost.email_outbox")).isZero();
        assertThat(mailServer.accepted).isEmpty();
    }

    @Test
    void three_failures_a_minute_apart_make_the_email_dead_and_leave_the_sign_up() throws SQLException {
        AtomicInteger attempts = new AtomicInteger();
        mailServer.script = (stage, address) -> {
            if (!stage.equals("RCPT")) {
                return null;
            }
            attempts.incrementAndGet();
            return "450 4.2.1 The mailbox is busy";
        };
        UUID id = signUp(ANN);

        for (int attempt = 1; attempt <= 2; attempt++) {
            outbox.sendDue();
            assertThat(attempts).hasValue(attempt);
            assertThat(state(id)).isEqualTo(MailState.PENDING);
            assertThat(outbox.status(id).orElseThrow())
                    .satisfies(email -> assertThat(
                                    Duration.between(email.log().getLast().at(), email.nextAttemptAt()))
                            .isCloseTo(Duration.ofMinutes(1), Duration.ofSeconds(1)));
            passTime("1 minute");
        }
        outbox.sendDue();
        assertThat(state(id)).isEqualTo(MailState.DEAD);

        passTime("1 day");
        outbox.sendDue();
        assertThat(attempts).hasValue(3);
        assertThat(DATABASE.column("select address from member")).containsExactly(ANN);
    }

    @Test
    void a_worker_skips_the_row_that_another_is_claiming() throws SQLException {
        signUp(ANN);
        signUp(BOB);

        try (Connection otherWorker = begin();
                Statement claim = otherWorker.createStatement()) {
            claim.execute("select from bookpost.email_outbox where recipient = '" + ANN + "' for update");
            outbox.sendDue();
            assertThat(mailServer.recipients()).containsExactly(BOB);
        }

        outbox.sendDue();
        assertThat(mailServer.recipients()).containsExactly(BOB, ANN);
    }

    @Test
    void two_workers_share_the_queue_and_send_each_email_once() throws IOException, SQLException {
        for (int i = 0; i < 100; i++) {
            signUp(i + "@mail.example");
        }

        try (MockProvider otherServer = new MockProvider();
                JdbcMailOutbox other = builder()
                        .smtp(MailServer.unencrypted("127.0.0.1", otherServer.port()))
                        .build()) {
            // Neither worker can finish an email before the other has claimed one.
            CountDownLatch bothAreSending = new CountDownLatch(2);
            mailServer.script = waitForTheOther(bothAreSending);
            otherServer.script = waitForTheOther(bothAreSending);
            outbox.start();
            other.start();

            Eventually.until(() -> DATABASE.count("bookpost.email_outbox") == 0);
            assertThat(mailServer.recipients()).isNotEmpty();
            assertThat(otherServer.recipients()).isNotEmpty();
            assertThat(Stream.concat(mailServer.recipients().stream(), otherServer.recipients().stream()))
                    .containsExactlyInAnyOrderElementsOf(DATABASE.column("select address from member"));
        }
    }

    private static MockProvider.Script waitForTheOther(CountDownLatch bothAreSending) {
        AtomicBoolean isSending = new AtomicBoolean();
        return (stage, argument) -> {
            if (stage.equals("DOT")) {
                if (!isSending.getAndSet(true)) {
                    bothAreSending.countDown();
                }
                bothAreSending.await();
            }
            return null;
        };
    }

    @Test
    void through_kafka_an_email_is_pending_then_published_then_sent(@TempDir Path folder)
            throws IOException, SQLException {
        UUID id = signUp(ANN);
        assertThat(state(id)).isEqualTo(MailState.PENDING);

        try (TestKafka broker = TestKafka.start(folder)) {
            runUntil(id, MailState.PUBLISHED, broker, KafkaTransport.Mode.PUBLISH);
            assertThat(mailServer.accepted).isEmpty();

            runUntil(id, MailState.SENT, broker, KafkaTransport.Mode.CONSUME);
            assertThat(mailServer.recipients()).containsExactly(ANN);
        }
    }

    private void runUntil(UUID id, MailState expected, TestKafka broker, KafkaTransport.Mode mode) {
        Map<String, String> client = Map.of("bootstrap.servers", broker.address(), "group.id", "shop");
        try (JdbcMailOutbox process =
                builder().kafka(new KafkaTransport("emails", client, mode)).build()) {
            process.start();
            Eventually.within(Duration.ofMinutes(2), () -> state(id) == expected); // The broker may still be starting.
        }
    }

    private UUID signUp(String address) throws SQLException {
        try (Connection transaction = begin()) {
            UUID id = signUp(transaction, address);
            transaction.commit();
            return id;
        }
    }

    private UUID signUp(Connection transaction, String address) throws SQLException {
        try (PreparedStatement insert = transaction.prepareStatement("insert into member values (?)")) {
            insert.setString(1, address);
            insert.execute();
        }
        return outbox.enqueue(
                transaction, OutgoingEmail.to(address).subject("Welcome").text("Hello"));
    }

    private static Connection begin() throws SQLException {
        Connection connection = POOL.getConnection();
        connection.setAutoCommit(false);
        return connection;
    }

    private static void passTime(String interval) {
        DATABASE.execute(
                "update bookpost.email_outbox set next_attempt_at = next_attempt_at - interval '" + interval + "'");
    }

    private MailState state(UUID id) {
        return outbox.status(id).orElseThrow().state();
    }
}
