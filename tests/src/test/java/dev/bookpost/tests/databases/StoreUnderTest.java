package dev.bookpost.tests.databases;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bench.internal.IdleEmails;
import dev.bookpost.domain.outbox.LibraryStore;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.persistence.outbox.JooqOutboxStore;
import dev.bookpost.persistence.outbox.internal.mysql.MysqlOutboxStore;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jooq.tools.jdbc.JDBCUtils;

/** An outbox in a new database of any kind, and what tests must do behind its back. */
final class StoreUnderTest implements AutoCloseable {

    final String url;
    final HikariDataSource pool;
    final LibraryStore store;
    private final boolean isPostgres;

    StoreUnderTest(String url) {
        this(Jdbc.pool(url, 10));
    }

    private StoreUnderTest(HikariDataSource pool) {
        this.pool = pool;
        url = pool.getJdbcUrl();
        MailOutbox.builder(pool).build().close();
        SQLDialect dialect = dialect(pool);
        isPostgres = dialect == SQLDialect.POSTGRES;
        store = isPostgres ? new JooqOutboxStore(pool, "bookpost") : new MysqlOutboxStore(pool, dialect, "bookpost_");
    }

    private static SQLDialect dialect(HikariDataSource database) {
        // Only MariaDB reads this comment, whichever driver connects to it.
        boolean isMariaDb = Jdbc.query(database, "select 1 /*M! + 1 */").equals(List.of("2"));
        return isMariaDb ? SQLDialect.MARIADB : JDBCUtils.dialect(database.getJdbcUrl());
    }

    /** Opens the same database with connections that fail instead of waiting for a lock. */
    StoreUnderTest withLockTimeout() {
        HikariDataSource impatient = Jdbc.pool(url, 10);
        impatient.setConnectionInitSql(
                isPostgres
                        ? "set lock_timeout = '1s'; set idle_in_transaction_session_timeout = 0"
                        // With this default of newer MariaDB versions, an UPDATE waits for every locked row that it
                        // reads.
                        : "set innodb_lock_wait_timeout = 1 /*M!101108 , innodb_snapshot_isolation = on */");
        return new StoreUnderTest(impatient);
    }

    /** Adds emails that are due next year. The count is in whole thousands. */
    void addScheduled(int count) {
        if (isPostgres) {
            Jdbc.query(pool, """
                    insert into bookpost.email_outbox (kind, version, reference, recipient, locale, payload, due_at,
                        next_attempt_at)
                    select 'idle', 1, gen_random_uuid(), 'idle@mail.example', 'en', '{}', now() + '1 year', now() + '1 year'
                    from generate_series(1, %d)""".formatted(count));
        } else {
            IdleEmails.insert(pool, "PENDING", count);
        }
    }

    void empty() {
        List<String> tables = isPostgres
                ? List.of(
                        ".email_outbox",
                        ".email_history",
                        ".email_dedup",
                        ".email_suppression",
                        ".email_bounce",
                        ".outbox_dispatcher",
                        ".outbox_alert")
                : List.of(
                        "_email",
                        "_content",
                        "_dedup",
                        "_suppression",
                        "_bounce",
                        "_dispatcher",
                        "_alert",
                        "_delivery",
                        "_provider");
        tables.forEach(table -> Jdbc.query(pool, "delete from bookpost" + table));
        store.setPaused(false);
    }

    void passTime(Duration time) {
        if (isPostgres) {
            String earlier = " - interval '" + time + "'";
            Jdbc.query(
                    pool,
                    "update bookpost.email_outbox set next_attempt_at = next_attempt_at" + earlier + ", due_at = due_at"
                            + earlier);
            Jdbc.query(pool, "update bookpost.email_history set finished_at = finished_at" + earlier);
        } else {
            String earlier = " - " + TimeUnit.MICROSECONDS.convert(time);
            Jdbc.query(
                    pool,
                    "update bookpost_email set next_attempt_at = next_attempt_at" + earlier + ", due_at = due_at"
                            + earlier);
        }
    }

    /** Counts the copies of contents that are stored apart from their emails. */
    long contents() {
        return Jdbc.count(pool, isPostgres ? "bookpost.email_content" : "bookpost_content");
    }

    long keys() {
        return Jdbc.count(pool, isPostgres ? "bookpost.email_dedup" : "bookpost_dedup");
    }

    List<String> mailboxErrors() {
        return DSL.using(pool, SQLDialect.DEFAULT)
                .fetch(
                        isPostgres
                                ? "select convert_to(error, 'UTF8') from bookpost.outbox_mailbox_failure"
                                : "select last_error from bookpost_mailbox_failure")
                .map(row -> new String(row.get(0, byte[].class), StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        pool.close();
    }
}
