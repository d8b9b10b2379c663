package dev.bookpost.tests.schema;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.db.Migrations;
import dev.bookpost.db.schema.MaintenanceTransaction;
import dev.bookpost.db.schema.Migrator;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MigratorTest {

    private final Sql database = Sql.emptyDatabase();

    @Test
    void btree_gist_may_be_in_public_and_one_connection_is_enough() {
        database.execute("create extension btree_gist schema public");
        try (HikariDataSource pool = Cli.pool(database.url(), 1)) {
            Migrations.migrate(pool);
        }
        assertThat(database.count("pg_constraint where conname = 'no_double_booking'"))
                .isOne();
        // Earlier releases refuse to start if these checksums differ.
        assertThat(database.value("select checksum from flyway_bookpost where version = '1'"))
                .isEqualTo("-970975128");
        assertThat(database.value("select checksum from flyway_outbox where version = '1'"))
                .isEqualTo("493129038");
    }

    /** The bundled server has no lz4, and Testcontainers' has. */
    @Test
    void queued_contents_use_lz4_exactly_if_the_server_has_it() {
        try (HikariDataSource pool = Cli.pool(database.url(), 1)) {
            Migrator.migrateOutbox(pool, "mail");
        }
        database.execute("select mail.outbox_enqueue('ann@mail.example', 'News', repeat('Hello ', 5000))");

        boolean hasLz4 =
                database.count("pg_settings where name = 'default_toast_compression' and 'lz4' = any (enumvals)") > 0;
        assertThat(database.value("select pg_column_compression(payload) from mail.email_outbox"))
                .isEqualTo(hasLz4 ? "lz4" : "pglz");
    }

    @Test
    void a_slow_migration_is_not_cut_off_by_any_timeout() {
        database.execute("""
                create function slow() returns event_trigger language plpgsql as $$
                begin
                    if current_query() like '%create table email_history%' then
                        perform pg_sleep(1.5);
                    end if;
                end $$;
                create event trigger slow on ddl_command_end when tag in ('CREATE TABLE') execute function slow()
                """);
        String timeouts = "&socketTimeout=1&options=-cstatement_timeout=1s%20-cidle_in_transaction_session_timeout=1s";
        Cli.on(database.url() + timeouts, "migrate").succeeded();
        assertThat(database.tables()).contains("email_history", "booking");
    }

    @Test
    void an_embedded_outbox_changes_neither_the_role_nor_the_session_nor_other_schemas() {
        database.execute("create table email_outbox (theirs int)");
        try (HikariDataSource pool = Cli.pool(database.url(), 1)) {
            DSLContext session = DSL.using(pool, SQLDialect.POSTGRES);
            String settings = "select name || setting from pg_settings where name ~ 'timeout|search_path|messages'";
            List<?> before = session.fetchValues(settings);
            Migrator.migrateOutbox(pool, "Mail Room");
            Migrator.migrateOutbox(pool, "Mail Room");
            assertThat(session.fetchValues(settings)).isEqualTo(before).isEqualTo(database.column(settings));
        }
        assertThat(database.tables()).containsExactly("email_outbox");
        assertThat(database.count("\"Mail Room\".outbox_control")).isOne();
    }

    @Test
    void migrations_use_their_own_url() {
        Sql other = Sql.emptyDatabase();
        Cli.on(other.url(), "migrate", "--db-migrate-url", database.url()).succeeded();
        assertThat(database.tables()).contains("booking");
        assertThat(Cli.on(other.url(), "outbox", "stats").failed(1)).contains("bookpost migrate");
    }

    @Test
    void an_upgrade_during_a_backup_lets_the_service_through_and_finishes_afterwards() throws Exception {
        Sql old = ReleasedDatabase.FORMAT_2.load();
        try (HikariDataSource pool = Cli.pool(old.url(), 2)) {
            Future<?> upgrade;
            try (MaintenanceTransaction backup = MaintenanceTransaction.snapshot(pool)) {
                backup.execute("lock table email_outbox in access share mode");
                upgrade = CompletableFuture.runAsync(() -> Migrations.migrate(pool));
                Eventually.until(
                        () -> old.count("pg_locks where not granted and relation = 'email_outbox'::regclass") > 0);

                old.execute("set lock_timeout = '10s'; update email_outbox set uncertain = true");
                assertThat(upgrade).isNotDone();
            }
            upgrade.get(1, TimeUnit.MINUTES);
        }
        assertThat(old.tables()).contains("email_bounce");
    }

    @Test
    void a_start_with_nothing_to_migrate_does_not_wait_for_a_stuck_process() throws Exception {
        try (HikariDataSource pool = Cli.pool(Sql.sampleDatabase().url(), 2)) {
            Migrator.migrateOutbox(pool, "Mail Room");
            try (MaintenanceTransaction stuck = MaintenanceTransaction.exclusive(pool)) {
                assertThat(stuck.hasTable("booking")).isTrue();
                assertThat(CompletableFuture.runAsync(() -> {
                            Migrations.migrate(pool);
                            Migrator.migrateOutbox(pool, "Mail Room");
                        }))
                        .succeedsWithin(Duration.ofSeconds(20));
            }
        }
    }

    @Test
    void a_start_with_nothing_to_migrate_times_out_when_the_database_stops_answering() throws Exception {
        try (HikariDataSource pool = Cli.pool(Sql.sampleDatabase().url() + "&socketTimeout=1", 2);
                MaintenanceTransaction blocker = MaintenanceTransaction.exclusive(pool)) {
            blocker.execute("lock table flyway_outbox");
            assertThat(CompletableFuture.runAsync(() -> Migrations.migrate(pool)))
                    .failsWithin(Duration.ofSeconds(20))
                    .withThrowableOfType(ExecutionException.class)
                    .withRootCauseInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void a_changed_migration_is_still_reported_when_nothing_is_pending() {
        Sql current = Sql.sampleDatabase();
        current.execute("update flyway_outbox set checksum = 1 where version = '2'");
        assertThat(Cli.on(current.url(), "migrate").failed(1)).contains("checksum mismatch");
    }
}
