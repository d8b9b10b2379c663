package dev.bookpost.tests.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.application.outbox.restore.RestoreCheck;
import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.db.Migrations;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.persistence.outbox.postgres.JooqOutboxStore;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.jdbc.Jdbc;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A request and a waitlist offer are open at the backup, and both have run out by the time that it is restored. */
@Tag("slow")
class RestoredStudioTest {

    /** How the service learns of the restore. */
    enum Way {
        COMMAND,
        STATEMENT,
        DUMP
    }

    @TempDir
    Path directory;

    @AutoClose
    private final Inbox inbox = new Inbox();

    private static Sql studioAtBackup() {
        Sql database = Sql.emptyDatabase();
        Cli.on(database.url(), "migrate").succeeded();
        try (TestStudio studio = new TestStudio(TestDatabase.pool(database.url()), Clock.systemUTC(), 100, false)) {
            UUID room = studio.resource("'approval': 'manual', 'holdTime': 'PT6H'");
            Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(3));
            for (String note : List.of("request", "offer")) {
                start = start.plusSeconds(3_600);
                studio.member("Ann")
                        .client()
                        .post(
                                "/api/bookings",
                                "{'resourceId': '%s', 'start': '%s', 'end': '%s', 'note': '%s'}"
                                        .formatted(room, start, start.plusSeconds(3_600), note))
                        .expect(201);
            }
        }
        database.execute("""
                update booking set offered = (note = 'offer'), hold_until = now() - interval '2 hours';
                update email_outbox set enqueued_at = now() - interval '9 hours';
                """);
        return database;
    }

    private Sql restore(Way way) {
        return restore(way, studioAtBackup());
    }

    private Sql restore(Way way, Sql atBackup) {
        Sql database = atBackup;
        switch (way) {
            case COMMAND -> {
                String file = directory.resolve("backup").toString();
                Cli.on(database.url(), "backup", file).succeeded();
                database = Sql.emptyDatabase();
                Cli.on(database.url(), "restore", file).succeeded();
            }
            case STATEMENT -> database.execute("update outbox_control set restored = true");
            case DUMP -> database.execute("""
                    insert into outbox_dispatcher (id, relay_state, seen_at, written_at, table_oid)
                    values (gen_random_uuid(), 'REACHABLE', now() - interval '8 hours', now() - interval '8 hours', 1)""");
        }
        return database;
    }

    @ParameterizedTest
    @CsvSource({"COMMAND, true, DEAD", "STATEMENT, true, DEAD", "DUMP, false, DEAD"})
    void both_get_their_time_again_and_no_old_email_is_sent(Way way, boolean isPaused, MailState stateOfOldEmails) {
        Sql database = restore(way);
        List<String> oldEmails = database.column("select id from email_outbox");

        Program.start(database.url(), inbox, settings -> {}).close();

        assertThat(
                        database.column(
                                "select note || ' ' || status || ' ' || round(extract(epoch from hold_until - now()) / 1800) / 2 from booking"))
                .map(row -> row.replaceFirst("\\.?0+$", ""))
                .containsExactlyInAnyOrder("request PENDING 6", "offer PENDING 0.5");
        assertThat(database.column("select id from email where uncertain and state = '" + stateOfOldEmails + "'"))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(oldEmails);
        assertThat(database.count("outbox_control where paused_since = restored_at"))
                .isEqualTo(isPaused ? 1 : 0);
        assertThat(database.count("outbox_control where not restored and restored_at is not null"))
                .isOne();
        assertThat(database.column("select type from studio_event order by seq"))
                .last()
                .isEqualTo("STUDIO_UPDATED");
    }

    @ParameterizedTest
    @CsvSource({"COMMAND, false", "COMMAND, true", "STATEMENT, false", "STATEMENT, true"})
    void the_alert_and_overview_count_the_same_emails_and_warn_until_sending_resumes(Way way, boolean wasPaused) {
        Sql database = studioAtBackup();
        long emails = database.count("email_outbox");
        if (wasPaused) {
            database.execute("update outbox_control set paused_since = now() - interval '10 hours'");
        }
        database = restore(way, database);

        try (LogRecorder log = new LogRecorder("dev.bookpost.application.outbox.alerts.RestoreAlert");
                Bookpost service = Program.start(database.url(), inbox, settings -> {
                    settings.adminEmail = new EmailAddress("boss@studio.example");
                    settings.adminPassword = "long enough";
                })) {
            Browser operator = new Browser(new Client("http://127.0.0.1:" + service.httpPort(), null));
            operator.send("/sign-in", "who=known", "email=boss@studio.example", "password=long enough");
            Eventually.until(() -> !log.messages().isEmpty());

            assertThat(log.messages())
                    .singleElement()
                    .asString()
                    .containsOnlyOnce("may have been sent")
                    .contains("set aside: " + emails + ".");
            assertThat(operator.open("/console"))
                    .contains("paused after a restore", "state=DEAD\">" + emails + "</a>")
                    .doesNotContain("Resume when you are ready", "are still queued");

            // This is how 0.11 resumes and pauses.
            database.execute(
                    "update outbox_control set paused_since = null; update outbox_control set paused_since = now()");

            assertThat(operator.open("/console")).contains("An operator paused sending");
        }
    }

    @Test
    void the_service_does_not_start_if_it_cannot_record_the_restore() {
        Sql database = restore(Way.STATEMENT);
        database.execute("alter table booking add check (hold_until < '" + Instant.now() + "')");

        assertThatThrownBy(() -> Program.start(database.url(), inbox, settings -> {}))
                .hasStackTraceContaining("check constraint");

        assertThat(database.count("email_outbox where dead")).isZero();
        assertThat(database.count("outbox_control where restored")).isOne();
        assertThat(database.count("booking where status = 'PENDING'")).isEqualTo(2);
    }

    @Tag("full")
    @Tag("servers")
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "FORMAT_.*")
    void no_email_is_set_aside_in_a_dump_of(ReleasedDatabase format) {
        Sql database = format.load();
        try (HikariDataSource pool = Jdbc.pool(database.url(), 2)) {
            Migrations.migrate(pool);
            if (format.compareTo(ReleasedDatabase.FORMAT_11)
                    >= 0) { // These were restored once before they were dumped.
                database.execute("update outbox_control set restored_at = null");
            }
            RestoreCheck.of(new JooqOutboxStore(pool, null)).require();
        }

        assertThat(database.count("outbox_control where restored_at is null")).isOne();
    }

    @Test
    void an_erasure_is_logged_with_the_members_id() {
        try (TestStudio studio = new TestStudio("erasure_log");
                LogRecorder log = new LogRecorder("dev.bookpost.removals")) {
            TestStudio.Person ann = studio.member("Ann");
            TestStudio.Person bob = studio.member("Bob");

            studio.useCases
                    .accounts()
                    .erase(studio.operator.member(), ann.member().id());
            studio.useCases.accounts().erase(bob.member(), TestStudio.PASSWORD);

            assertThat(log.messages())
                    .containsExactly(
                            "Erased member " + ann.member().id(),
                            "Erased member " + bob.member().id());
        }
    }
}
