package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.outbox.OutboxContract;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.h2.api.Trigger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** A write that the database refuses for one email affects no other, whatever the error's code is. */
@OnDatabases
class RefusedRowsContract extends StoreFixture {

    /** The dispatcher gives up on a refused row after 30 seconds. Nothing here may wait for that. */
    private static final Duration BEFORE_GIVING_UP = Duration.ofSeconds(25);

    private static final String BAD = "bad@mail.example";

    /** H2's triggers are Java classes. */
    public static final class RefusingTrigger implements Trigger {

        private static volatile String recipient;
        private static volatile boolean onlyResults;

        @Override
        public void fire(Connection connection, Object[] before, Object[] after) throws SQLException {
            List<String> row = Stream.of(after).map(String::valueOf).toList();
            if (row.stream().anyMatch(value -> value.endsWith(recipient))
                    && (!onlyResults || row.contains("SENT") || row.contains("EXPIRED"))) {
                throw new SQLException("Refused", "ZZ123");
            }
        }
    }

    @AfterEach
    void allowEverything() {
        Jdbc.query(
                database.pool,
                isOn("postgresql") ? "drop function if exists refuse cascade" : "drop trigger if exists refuse");
    }

    @Test
    void a_refused_result_stops_nobody_and_its_email_is_not_sent_again() {
        UUID bad = commit(welcome(BAD));
        refuse(BAD, true);
        outbox.start();
        Eventually.within(BEFORE_GIVING_UP, () -> !gateway.given().isEmpty());

        Eventually.within(BEFORE_GIVING_UP, () -> {
            sendAnother();
            return outbox.status(bad).isEmpty();
        });

        assertThat(gateway.given()).extracting(Mail::id).contains(bad).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refused_claims_stop_nobody(boolean areAbandoned) {
        List<UUID> bad = Stream.generate(() -> commit(welcome(BAD))).limit(3).toList();
        if (areAbandoned) {
            database.store.call(tx -> {
                tx.save(tx.lockDue(3).stream()
                        .map(mail -> mail.with(OutboxContract.leased(UUID.randomUUID())))
                        .toList());
                return bad;
            });
            database.passTime(Duration.ofHours(1));
        }
        refuse(BAD, false);
        outbox = builder().lease(Duration.ofSeconds(18)).open();

        sendAnother();
        sendAnother();

        assertThat(gateway.given()).extracting(Mail::id).hasSize(2).doesNotContainAnyElementsOf(bad);
    }

    @Test
    void a_refused_expiry_is_logged_and_the_claim_ends_the_other_expired_emails() {
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        commit(welcome(BAD).expiresAt(tomorrow));
        UUID good = commit(welcome(ANN).expiresAt(tomorrow));
        database.backdate("expires_at", Duration.ofDays(2));
        refuse(BAD, true);
        StoreActions.setPaused(database.store, true);

        try (LogRecorder log = new LogRecorder("dev.bookpost.application")) {
            outbox = builder().alerts(message -> {}).open();
            Eventually.until(
                    () -> log.messages().stream().anyMatch(line -> line.startsWith("Expired emails stay queued")));
        }
        outbox.resume();

        Eventually.within(BEFORE_GIVING_UP, () -> status(good).state() == MailState.EXPIRED);
        assertThat(gateway.given()).isEmpty();
    }

    @Test
    void a_refusal_of_every_claim_is_an_outage() {
        List<UUID> ids = Stream.generate(() -> commit(welcome(ANN))).limit(3).toList();
        refuse("@mail.example", false);

        assertThatThrownBy(outbox::sendDue).hasStackTraceContaining("Refused");

        assertThat(ids).map(this::status).extracting(TrackedMail::state).containsOnly(MailState.PENDING);
        allowEverything();
        assertThat(outbox.sendDue()).isEqualTo(3);
    }

    @Test
    void the_other_emails_of_a_batch_keep_their_provider_ids() {
        commit(welcome(BAD));
        List<UUID> good = Stream.generate(() -> commit(welcome(ANN))).limit(3).toList();
        refuse(BAD, true);
        MailGateway api = new MailGateway() {
            @Override
            public SendOutcome send(Mail mail) {
                return gateway.send(mail);
            }

            @Override
            public SendReceipt submit(SendRequest request) {
                return new SendReceipt(
                        send(request.mail()), "id-" + request.mail().id(), Duration.ZERO);
            }
        };

        outbox = builder().gateway(api).open();

        Eventually.within(
                BEFORE_GIVING_UP, () -> good.stream().allMatch(id -> status(id).state() == MailState.SENT));
        assertThat(outbox.deliveries(good)).containsOnlyKeys(good);
    }

    @Test
    void a_database_that_turns_read_only_is_no_fault_of_any_email() {
        String session = isOn("postgresql") ? "set session characteristics as transaction" : "set session transaction";
        AtomicBoolean isReadOnly = new AtomicBoolean();
        AtomicInteger readOnlyConnections = new AtomicInteger();
        List<UUID> ids = Stream.generate(() -> commit(welcome(ANN))).limit(3).toList();
        try (HikariDataSource pool = Jdbc.pool(database.url, 4);
                JdbcMailOutbox sending = MailOutbox.builder(new DelegatingDataSource(pool) {
                            @Override
                            public Connection getConnection() throws SQLException {
                                Connection connection = super.getConnection();
                                boolean refuses = isReadOnly.get() && readOnlyConnections.incrementAndGet() < 20;
                                if (!isOn("h2")) { // it has no read-only sessions
                                    Jdbc.query(connection, session + (refuses ? " read only" : " read write"));
                                }
                                return connection;
                            }
                        })
                        .skipMigrations()
                        .pollInterval(Duration.ofMillis(20))
                        .gateway(mail -> {
                            isReadOnly.set(true);
                            return gateway.send(mail);
                        })
                        .open()) {
            Eventually.within(
                    BEFORE_GIVING_UP,
                    () -> ids.stream().allMatch(id -> status(id).state() == MailState.SENT));
            assertThat(sending.isRunning()).isTrue();
        }
        assertThat(gateway.given()).hasSize(3);
    }

    private void sendAnother() {
        UUID id = commit(welcome(ANN));
        outbox.wakeUp();
        Eventually.within(BEFORE_GIVING_UP, () -> status(id).state() == MailState.SENT);
    }

    /** Refuses updates of the emails whose recipients end like this, with a code that no list contains. */
    private void refuse(String recipient, boolean onlyResults) {
        String condition = "new.recipient like '%" + recipient + "'";
        if (isOn("postgresql")) {
            Jdbc.query(
                    database.pool,
                    "create function refuse() returns trigger language plpgsql"
                            + " as $$begin raise 'Refused' using errcode = 'ZZ123'; end$$");
            Jdbc.query(
                    database.pool,
                    "create trigger refuse before %s for each row when (%s) execute function refuse()"
                            .formatted(
                                    onlyResults
                                            ? "insert on bookpost.email_history"
                                            : "update on bookpost.email_outbox",
                                    condition));
        } else if (isOn("h2")) {
            RefusingTrigger.recipient = recipient;
            RefusingTrigger.onlyResults = onlyResults;
            Jdbc.query(
                    database.pool,
                    "create trigger refuse before update on bookpost_email for each row call '%s'"
                            .formatted(RefusingTrigger.class.getName()));
        } else {
            Jdbc.query(
                    database.pool,
                    "create trigger refuse before update on bookpost_email for each row if " + condition
                            + (onlyResults ? " and new.state in ('SENT', 'EXPIRED')" : "")
                            + " then signal sqlstate 'ZZ123' set message_text = 'Refused'; end if");
        }
    }

    private boolean isOn(String product) {
        return database.url.startsWith("jdbc:" + product);
    }
}
