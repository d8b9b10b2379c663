package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.Relay;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.outbox.bounces.MailboxStatus;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.health.AlertRepository;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.OutboxActivity;
import dev.bookpost.domain.outbox.search.InvalidCursorException;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxStoreException;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.bounces.Reports;
import dev.bookpost.tests.bounces.SuppressionContract;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.RequeueContract;
import dev.bookpost.tests.outbox.FakeGateway;
import dev.bookpost.tests.outbox.OutboxContract;
import jakarta.mail.Message;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** What the library does in the same way on every database. */
@OnDatabases
class LibraryContract extends SuppressionContract implements RequeueContract {

    private static final Duration MONTH = Duration.ofDays(30);
    private static final String TEXT = "예약이 확정됐어요 🎉 'a' \"b\" \\ é";

    @Test
    void an_email_is_sent_only_if_its_transaction_commits() throws SQLException {
        try (Connection connection = begin()) {
            outbox.enqueue(connection, welcome("never@mail.example").dedupKey("welcome"));
            assertThat(outbox.sendDue()).isZero();
            connection.rollback();
        }
        UUID id = commit(welcome(ANN).dedupKey("welcome"));

        outbox.start();

        Eventually.until(() -> status(id).state() == MailState.SENT);
        assertThat(gateway.given()).extracting(Mail::recipient).containsExactly(ANN);
        assertThat(status(id).finishedAt()).isAfterOrEqualTo(status(id).enqueuedAt());
        assertThat(status(id).log()).extracting(Attempt::code).containsExactly(250);
    }

    /** All drivers are on this class path, and a pool's timeout does not say which one it uses. */
    @Test
    void without_migrations_the_database_may_be_unavailable_at_the_start() throws SQLException, IOException {
        AtomicBoolean available = new AtomicBoolean();
        DataSource pool = new DelegatingDataSource(database.pool) {
            @Override
            public Connection getConnection() throws SQLException {
                if (!available.get()) {
                    throw new SQLTransientConnectionException("Connection is not available");
                }
                return super.getConnection();
            }
        };
        MailOutboxBuilder builder = MailOutbox.builder(pool).gateway(gateway).from("hello@shop.example");
        for (ThrowingCallable start : List.<ThrowingCallable>of(builder::open, builder::isMigrated)) {
            assertThatThrownBy(start)
                    .isInstanceOf(OutboxStoreException.class)
                    .hasMessageContaining("Could not connect to the outbox's database")
                    .hasCauseInstanceOf(SQLTransientConnectionException.class);
        }

        try (JdbcMailOutbox early = builder.skipMigrations().open();
                Connection connection = begin()) {
            assertThatThrownBy(early::stats).hasMessageContaining("Connection is not available");
            UUID id = early.enqueue(connection, welcome(ANN)); // needs no second connection
            connection.commit();
            available.set(true);
            early.wakeUp();

            Eventually.until(() -> status(id).state() == MailState.SENT);
            TrackingCode code = new TrackingCode(id, gateway.given().getFirst().trackingId());
            String bounce = Reports.bounce(ANN, "failed", "5.1.1", TrackingCode.HEADER + ": " + code.text());
            assertThat(early.readBounce(new ByteArrayInputStream(bounce.getBytes(StandardCharsets.UTF_8))))
                    .isTrue();
        }
    }

    @Test
    void a_mailbox_that_cannot_be_read_has_one_row_until_it_can() {
        MailboxStatus mailbox = database.store.mailboxStatus();

        mailbox.recordFailure("Connection refused");
        mailbox.recordFailure("No login for " + ANN);
        assertThat(database.mailboxErrors()).containsExactly("No login for ...");

        database.store.mailboxStatus().recordSuccess();
        assertThat(database.mailboxErrors()).isEmpty();
    }

    @Test
    void korean_and_emoji_survive_in_every_field_and_at_every_size() {
        String longest = "🎉".repeat(200);
        UUID id = commit(OutgoingEmail.to(ANN)
                .subject(TEXT)
                .text(TEXT)
                .kind(longest)
                .group(longest)
                .reference(TEXT)
                .dedupKey(longest));
        commit(OutgoingEmail.to(ANN).subject(TEXT).text(TEXT.repeat(5_000)));

        outbox.sendDue();

        assertThat(sent()).extracting(MessageContent::text).containsExactlyInAnyOrder(TEXT, TEXT.repeat(5_000));
        assertThat(outbox.findByReference(TEXT))
                .extracting(TrackedMail::id, TrackedMail::kind, TrackedMail::group, TrackedMail::referenceText)
                .containsExactly(tuple(id, longest, longest, TEXT));
        assertThat(database.contents()).isZero();
    }

    /** The first two are in the gap of a zone's clocks, as a local time and as an instant. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "2077-03-14T02:30:00.123456Z",
                "2077-03-14T07:30:00Z",
                "2038-01-19T03:14:08Z",
                "9999-12-31T23:59:59.999999Z"
            })
    void a_scheduled_time_is_kept_exactly(Instant time) {
        TimeZone zone = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
        try {
            assertThat(status(commit(welcome(ANN).dueAt(time))).nextAttemptAt()).isEqualTo(time);
            assertThat(outbox.sendDue()).isZero();
        } finally {
            TimeZone.setDefault(zone);
        }
    }

    @Test
    void the_database_tells_the_time_in_utc() {
        Instant now = InstantSource.system().instant();
        UUID expired = commit(welcome(ANN).expiresAt(now.minusSeconds(600)));
        UUID valid = commit(welcome(ANN).dueAt(now.minusSeconds(600)).expiresAt(now.plusSeconds(600)));
        UUID later = commit(welcome(ANN).dueAt(now.plusSeconds(600)));

        outbox.sendDue();

        assertThat(Stream.of(expired, valid, later).map(id -> status(id).state()))
                .containsExactly(MailState.EXPIRED, MailState.SENT, MailState.PENDING);
    }

    @Test
    void keys_that_differ_in_case_accents_or_trailing_spaces_are_different() {
        List<String> keys = List.of("resume", "Resume", "résumé", "resume ", "🍎", "🍐");
        List<UUID> ids = keys.stream()
                .map(key -> commit(welcome(ANN).dedupKey(key).group(key)))
                .toList();

        assertThat(ids).doesNotHaveDuplicates();
        assertThat(database.store.<List<Mail>>call(tx -> tx.lockDue(10))).hasSize(keys.size());
        assertThat(keys.stream().map(key -> commit(welcome(ANN).dedupKey(key)))).isEqualTo(ids);
    }

    @Test
    void a_duplicate_gets_the_id_of_an_email_that_was_committed_after_its_transaction_began() throws SQLException {
        try (Connection late = begin()) {
            outbox.enqueue(late, welcome(ANN).cc("bob@mail.example")); // reads, which starts a snapshot
            UUID first = commit(welcome(ANN).dedupKey("once"));

            assertThat(outbox.enqueue(late, welcome(ANN).dedupKey("once"))).isEqualTo(first);
            late.commit();
        }
        assertThat(outbox.sendDue()).isEqualTo(3);
    }

    @Test
    void contents_are_stored_once_and_deleted_with_their_last_email() {
        OutgoingEmail email = welcome(ANN)
                .text(TEXT)
                .cc("Bob@mail.example")
                .bcc("cy@mail.example")
                .dedupKey("once");
        commit(email);
        commit(email);
        assertThat(database.contents()).isEqualTo(1);

        outbox.erase("cy@mail.example");
        assertThat(outbox.sendDue()).isEqualTo(2);

        assertThat(sent()).extracting(MessageContent::text).containsExactly(TEXT, TEXT);
        assertThat(gateway.given()).extracting(Mail::contents).anyMatch(json -> json.contains("\"Bob@mail.example\""));
        database.store.applyRetention(MONTH, 10);
        assertThat(database.contents()).isZero();
    }

    @Test
    void copies_of_a_message_can_be_enqueued_in_separate_transactions() throws Exception {
        MimeMessage message = new MimeMessage((Session) null);
        message.setFrom("hello@shop.example");
        message.setRecipients(Message.RecipientType.TO, "a@mail.example, b@mail.example, c@mail.example");
        message.setText("Hello");
        List<OutgoingEmail> copies = OutgoingEmail.copiesOf(message);
        commit(copies.get(0));
        try (Connection second = begin()) {
            outbox.enqueue(second, copies.get(1));
            commit(copies.get(2));
            assertThat(outbox.sendDue()).isEqualTo(2);
            database.store.applyRetention(MONTH, 10);
            second.commit();
        }

        assertThat(outbox.sendDue()).isEqualTo(1);
        assertThat(sent())
                .extracting(MessageContent::mime)
                .containsOnly(sent().getFirst().mime())
                .doesNotContainNull();
    }

    @Test
    void encrypted_contents_are_readable_only_with_the_key() {
        outbox = builder().secretKey("k".repeat(32)).build();
        commit(welcome(ANN).text(TEXT));
        commit(welcome(ANN).text(TEXT).cc("Bob@mail.example"));
        assertThat(database.store.<List<Mail>>call(tx -> tx.lockDue(10)))
                .allMatch(mail -> !mail.contents().contains("Welcome"));

        outbox.sendDue();

        assertThat(sent()).extracting(MessageContent::text).containsExactly(TEXT, TEXT, TEXT);
    }

    @Test
    void only_an_email_that_is_not_in_flight_can_be_withdrawn_or_discarded() throws SQLException {
        UUID inFlight = commit(welcome(ANN));
        database.store.call(tx -> {
            tx.save(List.of(tx.lockDue(1).getFirst().with(OutboxContract.leased(UUID.randomUUID()))));
            return null;
        });
        UUID large = commit(welcome(ANN).text("x".repeat(50_000)));
        UUID waiting = commit(welcome(ANN));
        try (Connection connection = begin()) {
            assertThat(outbox.withdraw(connection, large)).isTrue();
            assertThat(outbox.withdraw(connection, large)).isFalse();
            assertThat(outbox.withdraw(connection, inFlight)).isFalse();
            assertThat(database.store.<Map<UUID, UUID>>call(tx -> tx.lockLeased(List.of(inFlight))))
                    .as("its result can still be written")
                    .hasSize(1);
            assertThat(outbox.withdraw(connection, UUID.randomUUID())).isFalse();
            connection.commit();
        }
        assertThat(outbox.discard(inFlight)).isFalse();
        assertThat(outbox.discard(waiting)).isTrue();
        database.passTime(Duration.ofHours(1));
        assertThat(outbox.discard(inFlight)).isTrue();

        assertThat(Stream.of(large, waiting, inFlight).map(this::status))
                .extracting(TrackedMail::state, TrackedMail::reason, TrackedMail::uncertain)
                .containsExactly(
                        tuple(MailState.WITHDRAWN, null, false),
                        tuple(MailState.DISCARDED, Reason.OPERATOR, false),
                        tuple(MailState.DISCARDED, Reason.OPERATOR, true));
        assertThat(database.contents()).isZero();
    }

    @Test
    void a_dead_email_is_requeued_unless_it_is_expired_superseded_or_suppressed() {
        UUID expired = dead(welcome(ANN).expiresAt(Instant.EPOCH), Reason.REFUSED, "no");
        UUID superseded = dead(welcome(ANN).group("order"), Reason.REFUSED, "no");
        UUID suppressed = dead(welcome("gone@mail.example"), Reason.NO_SUCH_ADDRESS, "no");
        UUID later = commit(welcome(ANN).group("order"));
        outbox.sendDue();

        assertThat(Stream.of(expired, superseded, suppressed, later)).noneMatch(outbox::requeue);
        assertThat(outbox.liftSuppression("gone@mail.example")).isTrue();
        assertThat(outbox.liftSuppression("gone@mail.example")).isFalse();
        assertThat(outbox.requeue(suppressed)).isTrue();
        assertThat(outbox.sendDue()).isEqualTo(1);
    }

    @Test
    void the_log_names_the_kind_and_reference_of_an_email_that_is_given_up() {
        Logger logger = (Logger) LoggerFactory.getLogger("dev.bookpost.application");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        UUID code = commit(welcome(ANN).kind("code").reference("user:42").expiresAt(Instant.EPOCH));
        UUID plain = commit(welcome(ANN).expiresAt(Instant.EPOCH));
        logger.addAppender(log);
        try {
            outbox.sendDue();
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .contains(
                        "Email " + code + " (code) about user:42 expired before it could be sent",
                        "Email " + plain + " (email) expired before it could be sent");
    }

    @Test
    void emails_are_listed_by_state_newest_first() {
        UUID sent = commit(welcome(ANN));
        outbox.sendDue();
        UUID dead = dead(welcome(ANN), Reason.REFUSED, "no");
        commit(welcome(ANN));
        Set<MailState> states = Set.of(MailState.SENT, MailState.DEAD);

        Page<TrackedMail> first = outbox.list(states, null, 1);
        Page<TrackedMail> second = outbox.list(states, first.next(), 1);

        assertThat(first.items()).extracting(TrackedMail::id).containsExactly(dead);
        assertThat(second.items()).extracting(TrackedMail::id).containsExactly(sent);
        assertThat(second.next()).isNull();
        assertThat(outbox.list(Set.of(MailState.DEAD), null, 10).items()).hasSize(1);
        assertThatThrownBy(() -> outbox.list(states, "x", 1)).isInstanceOf(InvalidCursorException.class);
    }

    @Test
    void a_pause_stops_claims_and_shows_in_the_figures() {
        commit(welcome(ANN));
        outbox.sendDue();
        dead(welcome(ANN), Reason.REFUSED, "no");
        commit(welcome(ANN).bulk());
        commit(welcome(ANN).dueAt(Instant.parse("2999-01-01T00:00:00Z")));
        database.passTime(Duration.ofMinutes(10));

        outbox.pause();

        assertThat(outbox.sendDue()).isZero();
        OutboxActivity activity = database.store.activitySince(Instant.EPOCH);
        assertThat(List.of(activity.stats(), outbox.stats()))
                .extracting(Stats::pending, Stats::due, Stats::dead, Stats::paused)
                .containsOnly(tuple(2, 1, 1, true));
        assertThat(List.of(activity.stats().oldestDueSeconds(), activity.oldestWaitingSeconds()))
                .allMatch(seconds -> seconds >= 600 && seconds < 1_200);
        assertThat(List.of(activity.waiting(), activity.sent())).containsExactly(1, 1);
        outbox.resume();
        assertThat(outbox.sendDue()).isEqualTo(1);
    }

    @Test
    void the_worst_report_is_shown_since_its_state_began() {
        UUID failing = UUID.randomUUID();
        database.store.call(tx -> tx.report(failing, new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                .retryAt());
        Instant reachable = outbox.stats().relay().since();
        database.store.call(tx -> tx.report(failing, new DispatcherReport(RelayState.UNREACHABLE, "first", 0, 0))
                .retryAt());
        Instant since = outbox.stats().relay().since();

        Instant retryAt =
                database.store.call(tx -> tx.report(failing, new DispatcherReport(RelayState.UNREACHABLE, TEXT, 0, 0))
                        .retryAt());
        database.store.call(tx -> tx.report(UUID.randomUUID(), new DispatcherReport(RelayState.REACHABLE, null, 0, 0))
                .retryAt());

        assertThat(outbox.stats().relay()).isEqualTo(new Relay(RelayState.UNREACHABLE, since, TEXT));
        assertThat(since).isAfter(reachable);
        assertThat(retryAt).isNotNull();
    }

    @Test
    void an_alert_is_announced_once_for_each_change() {
        AlertRepository alerts = database.store.alerts();

        assertThat(alerts.reserve("stalled", false)).isFalse();
        assertThat(alerts.reserve("stalled", true)).isTrue();
        assertThat(alerts.reserve("stalled", true)).isFalse();
        alerts.confirm("stalled", true);
        assertThat(alerts.reserve("stalled", true)).isFalse();
        assertThat(alerts.reserve("stalled", false)).isTrue();
    }

    @Test
    void retention_forgets_old_history_with_its_keys_and_discards_old_dead_emails() {
        UUID old = commit(welcome(ANN).dedupKey("old"));
        outbox.sendDue();
        UUID dead = dead(welcome(ANN).text("x".repeat(50_000)), Reason.REFUSED, "no");
        UUID waiting = commit(welcome(ANN).dueAt(Instant.parse("2999-01-01T00:00:00Z")));
        database.passTime(MONTH.plusDays(1));
        UUID recent = commit(welcome(ANN).dedupKey("recent"));
        outbox.sendDue();

        assertThat(database.store.applyRetention(MONTH, 10)).isEqualTo(1);

        assertThat(outbox.status(old)).isEmpty();
        assertThat(status(dead).reason()).isEqualTo(Reason.TOO_OLD);
        assertThat(status(waiting).state()).isEqualTo(MailState.PENDING);
        assertThat(database.contents()).isZero();
        assertThat(commit(welcome(ANN).dedupKey("old"))).isNotEqualTo(old);
        assertThat(commit(welcome(ANN).dedupKey("recent"))).isEqualTo(recent);
    }

    @Test
    void a_key_whose_email_has_no_history_expires_too() {
        UUID deleted = commit(welcome(ANN).dedupKey("deleted"));
        UUID waiting = commit(welcome(ANN).dedupKey("waiting"));
        database.store.call(tx -> tx.deleteWithoutHistory(deleted));

        database.store.applyRetention(MONTH, 10);
        assertThat(commit(welcome(ANN).dedupKey("deleted"))).isEqualTo(deleted);

        database.store.applyRetention(MONTH.negated(), 10);
        assertThat(commit(welcome(ANN).dedupKey("deleted"))).isNotEqualTo(deleted);
        assertThat(commit(welcome(ANN).dedupKey("waiting"))).isEqualTo(waiting);
    }

    @Override
    public MailOutbox outbox() {
        return outbox;
    }

    @Override
    public FakeGateway gateway() {
        return gateway;
    }

    @Override
    public UUID commitTogether(List<OutgoingEmail> emails) throws SQLException {
        List<UUID> ids = new ArrayList<>();
        try (Connection connection = begin()) {
            for (OutgoingEmail email : emails) {
                ids.add(outbox.enqueue(connection, email));
            }
            connection.commit();
        }
        return ids.getFirst();
    }
}
