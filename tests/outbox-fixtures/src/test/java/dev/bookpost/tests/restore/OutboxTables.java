package dev.bookpost.tests.restore;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.tests.jdbc.Jdbc;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** What these tests do to an outbox's tables behind its back, on any database. */
record OutboxTables(DataSource database, boolean isPostgres) {

    static OutboxTables of(HikariDataSource pool) {
        return new OutboxTables(pool, pool.getJdbcUrl().startsWith("jdbc:postgresql"));
    }

    String control() {
        return isPostgres ? "bookpost.outbox_control" : "bookpost_control";
    }

    String heartbeats() {
        return isPostgres ? "bookpost.outbox_dispatcher" : "bookpost_dispatcher";
    }

    String queue() {
        return isPostgres ? "bookpost.email_outbox" : "bookpost_email";
    }

    /** Runs the runbook's statement. */
    void markRestored() {
        run("update " + control() + " set restored = true");
    }

    boolean isMarkedRestored() {
        return count(control() + " where restored") > 0;
    }

    /** Changes the heartbeats as a dump does. {@link DumpContract} uses the real tools. */
    void imitateDump() {
        run("update " + heartbeats() + (isPostgres ? " set table_oid = 1" : " set dump_probe = 16777200"));
    }

    boolean hasLockWait() {
        return !run(isPostgres
                        ? "select 1 from pg_locks where not granted"
                        : "show global status where variable_name = 'Innodb_row_lock_current_waits' and value > 0")
                .isEmpty();
    }

    long countSetAside() {
        return count(queue() + " where set_aside_at is not null");
    }

    /** Returns when the newest heartbeat was written, as text. */
    String lastHeartbeat() {
        return String.valueOf(run("select max(written_at) from " + heartbeats()).getFirst());
    }

    void passTime(Duration time) {
        moveBack(heartbeats(), time, "seen_at", "written_at");
        moveBack(control(), time, "restored_at");
        moveBack(queue(), time, "enqueued_at", "due_at", "next_attempt_at", "expires_at", "set_aside_at");
        if (isPostgres) {
            moveBack("bookpost.email_history", time, "enqueued_at", "due_at", "finished_at");
        }
    }

    void moveBack(String table, Duration time, String... columns) {
        String amount = isPostgres ? "interval '" + time + "'" : String.valueOf(TimeUnit.MICROSECONDS.convert(time));
        run(Stream.of(columns)
                .map(column -> column + " = " + column + " - " + amount)
                .collect(Collectors.joining(", ", "update " + table + " set ", "")));
    }

    long count(String from) {
        return Jdbc.count(database, from);
    }

    List<String> run(String sql) {
        return Jdbc.query(database, sql);
    }
}
