package dev.bookpost.tests.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.persistence.jdbc.JdbcTransactions;
import dev.bookpost.persistence.outbox.postgres.ClaimCursor;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxRepository;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.Sql;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Claims from a real database, on a simulated clock. */
class ClaimCursorTest {

    private static final Sql DATABASE = Sql.outboxDatabase();
    private static final MailRules RULES = new MailRules(Duration.ofMinutes(1), 3, Duration.ofMinutes(1));
    private static final String ADD_EMAILS = """
            insert into email_outbox (kind, version, reference, recipient, locale, payload)
            select '%s', 1, gen_random_uuid(), 'ann@mail.example', 'en', '{}' from generate_series(1, %d)""";

    private long now;
    private final ClaimCursor cursor = new ClaimCursor(() -> now);
    private final HikariDataSource pool = TestDatabase.pool(DATABASE.url(), 1);
    private final JdbcTransactions transactions = JdbcTransactions.forDispatcher(pool, null);

    @BeforeEach
    void emptyOutbox() {
        DATABASE.execute("truncate email_outbox");
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    @Test
    void a_late_commit_is_found_within_one_poll_although_every_batch_is_full() throws SQLException {
        commitBehindCursor(200);
        assertThat(claim()).hasSize(20).doesNotContain("late");

        now += DispatcherSettings.DEFAULT.poll().toNanos();

        assertThat(claim()).hasSize(20).startsWith("late");
    }

    @Test
    void a_late_commit_is_found_at_once_when_the_batch_has_room() throws SQLException {
        commitBehindCursor(25);

        assertThat(claim()).hasSize(6).startsWith("late");
    }

    @Test
    void a_claim_does_not_read_the_index_entries_that_an_old_snapshot_keeps() throws SQLException {
        DATABASE.execute(ADD_EMAILS.formatted("backlog", 500));
        try (Connection backup = DriverManager.getConnection(DATABASE.url())) {
            backup.setAutoCommit(false);
            DSL.using(backup).execute("set transaction isolation level repeatable read; select count(*) from email");
            for (int batch = 0; batch < 20; batch++) {
                claim();
            }

            assertThat(indexEntriesReadBy(cursor)).isEqualTo(20);
            assertThat(indexEntriesReadBy(new ClaimCursor())).isEqualTo(420);
        }
    }

    private void commitBehindCursor(int backlog) throws SQLException {
        try (Connection slow = DriverManager.getConnection(DATABASE.url())) {
            slow.setAutoCommit(false);
            DSL.using(slow).execute(ADD_EMAILS.formatted("late", 1));
            DATABASE.execute(ADD_EMAILS.formatted("backlog", backlog));
            assertThat(claim()).hasSize(20);
            slow.commit();
        }
    }

    /** Returns the kinds of the claimed emails. */
    private List<String> claim() {
        UUID lease = UUID.randomUUID();
        return transactions.call(db -> {
            OutboxRepository outbox = new JooqOutboxRepository(db, cursor, Set.of(), null);
            List<Mail> emails = outbox.lockDue(20);
            outbox.save(emails.stream()
                    .map(email -> email.with(RULES.onClaim(email, lease)))
                    .toList());
            return emails.stream().map(Mail::kind).toList();
        });
    }

    private long indexEntriesReadBy(ClaimCursor used) {
        return transactions.call(db -> {
            long before = indexEntriesReadSoFar(db);
            new JooqOutboxRepository(db, used, Set.of(), null).lockDue(20);
            return indexEntriesReadSoFar(db) - before;
        });
    }

    private static long indexEntriesReadSoFar(DSLContext db) {
        return db.fetchSingle("select pg_stat_get_xact_tuples_returned('email_outbox_urgent_claim'::regclass)")
                .get(0, Long.class);
    }
}
