package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The outbox and an application whose transactions stay open never wait for each other. */
@OnDatabases({Dbms.POSTGRESQL, Dbms.MARIADB, Dbms.MYSQL})
class BusyApplicationContract extends StoreFixture {

    private static final String LARGE = "<p>" + "x".repeat(40_000);
    private static final String BCC = "archive@shop.example";
    private static final String UNCLAIMABLE = "unclaimable@mail.example";
    private static final String UNSETTLEABLE = "unsettleable@mail.example";
    private static final Instant NEXT_CENTURY = Instant.parse("2100-01-01T00:00:00Z");

    /** The kind and recipient of each email that must be sent. */
    private final List<String> expected = new CopyOnWriteArrayList<>();

    @BeforeParameterizedClassInvocation
    void refuseSomeRows() {
        boolean isPostgres = database.url.startsWith("jdbc:postgresql");
        refuse(isPostgres ? "bookpost.email_outbox" : "bookpost_email", UNCLAIMABLE, "SENDING");
        refuse(isPostgres ? "bookpost.email_history" : "bookpost_email", UNSETTLEABLE, "SENT");
    }

    private void refuse(String table, String recipient, String state) {
        Jdbc.query(
                database.pool,
                "alter table %s add check (recipient <> '%s' or state <> '%s')".formatted(table, recipient, state));
    }

    @BeforeEach
    void forgetEmails() {
        expected.clear();
    }

    /**
     * The application commits only after the outbox has finished, so any wait for it ends in a lock timeout. The rounds
     * grow, because a database scans a table when a statement names a large share of its rows.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 3_000})
    void open_transactions_delay_neither_sending_nor_cleanup(int idleEmails) throws SQLException {
        database.addScheduled(idleEmails);
        try (StoreUnderTest impatient = database.withLockTimeout()) {
            outbox = builderFor(impatient.store).build();
            for (int orders : List.of(1, 2, 8)) {
                runRound(impatient, orders);
            }
            outbox.sendDue();
            impatient.store.applyRetention(Duration.ZERO, 500);
        }

        assertThat(sends()).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(database.contents()).isZero();
        assertThat(database.keys()).isZero();
    }

    private void runRound(StoreUnderTest impatient, int orders) throws SQLException {
        OutgoingEmail repeated = next().dedupKey(UUID.randomUUID().toString());
        UUID original = commit(repeated);
        outbox.sendDue();
        UUID reminder = commit(welcome(ANN).html(LARGE).dueAt(NEXT_CENTURY));
        UUID dead = dead(welcome(ANN).html(LARGE), Reason.REFUSED, "no");
        UUID unclaimable = commit(welcome(UNCLAIMABLE));
        OutgoingEmail withoutHistory =
                next(UNSETTLEABLE).dedupKey(UUID.randomUUID().toString());
        commit(withoutHistory);
        try (Connection first = Jdbc.begin(impatient.pool);
                Connection second = Jdbc.begin(impatient.pool)) {
            for (int order = 0; order < orders; order++) {
                try (Connection quick = Jdbc.begin(impatient.pool)) {
                    order(quick);
                    quick.commit();
                }
            }
            List<String> committed = List.copyOf(expected);
            order(first);
            assertThat(outbox.withdraw(first, reminder)).isTrue();
            assertThat(outbox.enqueue(second, repeated)).isEqualTo(original);

            outbox.sendDue();
            assertThat(sends()).containsExactlyInAnyOrderElementsOf(committed);
            assertThat(impatient.store.activitySince(Instant.EPOCH).stats().due())
                    .isEqualTo(1);
            assertThat(outbox.discard(unclaimable)).isTrue();
            outbox.enqueue(first, withoutHistory);
            impatient.store.applyRetention(Duration.ZERO, 500);
            assertThat(outbox.status(dead).map(TrackedMail::state)).isNotEqualTo(Optional.of(MailState.DEAD));

            order(second);
            first.commit();
            second.commit();
        }
        assertThat(outbox.status(original)).as("its key was in use").isPresent();
    }

    @Test
    void an_email_that_was_in_flight_at_the_first_read_can_be_withdrawn_once_it_is_back() throws SQLException {
        UUID id = commit(welcome(ANN));
        Mail mail = database.store.call(tx -> tx.lockDue(1)).getFirst();
        save(mail.with(OutboxContract.leased(UUID.randomUUID())));
        try (Connection application = begin()) {
            assertThat(outbox.withdraw(application, id)).isFalse();
            save(mail);

            assertThat(outbox.withdraw(application, id)).isTrue();
            application.commit();
        }

        assertThat(status(id).state()).isEqualTo(MailState.WITHDRAWN);
    }

    private void save(Mail mail) {
        database.store.call(tx -> {
            tx.save(List.of(mail));
            return mail;
        });
    }

    /** Enqueues one email of each shape that is stored differently. */
    private void order(Connection connection) throws SQLException {
        outbox.enqueue(connection, next().dedupKey(UUID.randomUUID().toString()));
        outbox.enqueue(connection, next().html(LARGE).bulk());
        outbox.enqueue(connection, next(BCC).group("orders"));
    }

    private OutgoingEmail next(String... blindCopies) {
        return expect(UUID.randomUUID().toString(), blindCopies);
    }

    private OutgoingEmail expect(String kind, String... blindCopies) {
        OutgoingEmail email = welcome(ANN).kind(kind);
        expected.add(kind + " " + ANN);
        for (String copy : blindCopies) {
            email.bcc(copy);
            expected.add(kind + " " + copy);
        }
        return email;
    }

    private List<String> sends() {
        return gateway.given().stream()
                .map(mail -> mail.kind() + " " + mail.recipient())
                .toList();
    }

    /** Uses the default settings, and runs the cleanup every second. {@code -Dtest.seconds} changes the duration. */
    @Test
    @Tag("full")
    @Tag("databases")
    void minutes_of_overlapping_transactions_send_each_email_once() throws Exception {
        Map<String, Long> commits = new ConcurrentHashMap<>();
        Map<String, Long> lastSends = new ConcurrentHashMap<>();
        gateway.answerWith(mail -> {
            lastSends.put(mail.kind(), System.nanoTime());
            return new SendOutcome.Delivered(new Reply(250, "OK"), false);
        });
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(Long.getLong("test.seconds", 120));
        outbox.start();

        Eventually.atOnce(5, thread -> {
            while (System.nanoTime() - end < 0) {
                if (thread == 0) {
                    database.store.applyRetention(Duration.ofSeconds(5), 500);
                    LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
                } else {
                    commits.put(commitSlowly(thread % 2 == 0), System.nanoTime());
                }
            }
            return thread;
        });
        Eventually.until(() -> gateway.given().size() >= expected.size());
        outbox.close();

        assertThat(sends()).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(outbox.stats().sending()).isZero();
        long longest = commits.entrySet().stream()
                .mapToLong(commit -> lastSends.get(commit.getKey()) - commit.getValue())
                .max()
                .orElseThrow();
        System.out.printf(
                "%s: %d emails, each sent once. Longest delay from commit to send: %d ms%n",
                database.url.split(":", -1)[1], expected.size(), TimeUnit.NANOSECONDS.toMillis(longest));
    }

    /** Returns the email's kind. */
    private String commitSlowly(boolean large) {
        String kind = UUID.randomUUID().toString();
        OutgoingEmail email = large ? expect(kind).html(LARGE) : expect(kind, BCC);
        try (Connection connection = begin()) {
            outbox.enqueue(connection, email.dedupKey(kind));
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(300)); // the application's own work
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return kind;
    }
}
