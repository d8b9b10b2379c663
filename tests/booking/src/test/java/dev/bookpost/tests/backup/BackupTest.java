package dev.bookpost.tests.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import dev.bookpost.tests.upgrade.ReleasedDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupTest {

    @TempDir
    static Path directory;

    private static Sql source;
    private static Path backup;

    @BeforeAll
    static void backUp() {
        source = ReleasedDatabase.FORMAT_2.load();
        Cli.on(source.url(), "migrate").succeeded();
        source.execute("""
                update booking set note = E'tab\\t, lines\\r\\n\\\\.\\nend\\n, \\\\N, 한글 🙂';
                insert into studio_logo (png) values (sha512('logo'));
                update email_outbox set lease = gen_random_uuid(), next_attempt_at = now() + '1h' where seq = 18;
                update email_outbox set published_at = now(), next_attempt_at = now() + '1h' where seq = 20;
                update email_outbox set failing_since = now() - interval '7 days' where seq = 18;
                insert into member_pass select id, id, 10, null, current_date, array[id] from member;
                update booking set pass_id = member_id, series_id = member_id, attendance = 'NO_SHOW', waived = true;
                update resource set requires_pass = true, teacher = '김서연', room = 'A';
                insert into waitlist_entry (id, resource_id, member_id, starts_at, ends_at)
                    select id, resource_id, member_id, starts_at, ends_at from booking limit 1;
                insert into teacher_substitution select resource_id, starts_at, ends_at, 'Park' from booking limit 1;
                insert into staff_subscription select 'BOOKINGS', id from member;
                insert into calendar_feed select id, sha256(email::bytea), id, 'MEMBER', '' from member;
                insert into member_token (digest, member_id, purpose, about, expires_at)
                    select sha256((email || purpose)::bytea), id, purpose, email, now() + '1h'
                    from member, unnest(array['RESET', 'CONFIRM']) purpose;
                insert into sent_form values ('form', 'answer', now() + '5 minutes');
                create table "Their notes" as select 'not ours' as note
                """);
        backup = directory.resolve("backup.gz");
        assertThat(Cli.on(source.url(), "backup", backup.toString()).succeeded())
                .contains("secret key", "separately");
    }

    @Test
    void a_restore_brings_back_every_table_and_makes_the_outbox_safe() {
        Sql target = Sql.emptyDatabase();
        Cli restore = Cli.on(target.url(), "restore", backup.toString());
        assertThat(restore.succeeded()).contains("paused");
        assertThat(restore.err()).contains("Their notes");
        assertThat(target.count("outbox_control where restored")).isOne();
        assertThat(target.count("sent_form")).isZero();
        for (String table : target.tables()) {
            if (!table.matches(
                    "flyway_.*|email_outbox|outbox_control|outbox_dispatcher|member_token|studio_event|sent_form")) {
                assertThat(target.rows(table)).as(table).isEqualTo(source.rows(table));
            }
        }
        for (String query : List.of(
                "select (id, seq, payload, dead, log) from email_outbox",
                "select digest from member_token where purpose = 'UNSUBSCRIBE'",
                "select (sequencename, last_value) from pg_sequences where sequencename <> 'studio_event_seq_seq'",
                "select conname || pg_get_constraintdef(oid) from pg_constraint where contype = 'f'")) {
            assertThat(target.column(query)).containsExactlyInAnyOrderElementsOf(source.column(query));
        }

        Cli.recordRestore(target.url());

        assertThat(target.count("member_token where purpose = 'SESSION'")).isZero();
        assertThat(target.count("studio_event")).as("the restore adds one").isEqualTo(source.count("studio_event") + 1);
        String links = "select digest from member_token where purpose in ('RESET', 'CONFIRM')";
        String inQueuedEmail =
                " and digest in (select sha256(value::bytea) from email_outbox, jsonb_each_text(payload) where key ilike '%token')";
        assertThat(target.column(links))
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(source.column(links + inQueuedEmail));
        assertThat(target.count("email_outbox where not dead and failing_since < now() - interval '1 hour'"))
                .isZero();
        assertThat(target.count("outbox_control where paused_since is not null"))
                .isOne();
        assertThat(target.count("email_outbox where uncertain and dead and set_aside_at is not null"))
                .isEqualTo(10);
        assertThat(target.count("email_outbox where uncertain and (set_aside_at is null or kind = 'booking-reminder')"))
                .isZero();
    }

    @Test
    void a_backup_of_an_older_schema_is_upgraded_and_its_emails_can_be_resent() {
        String old = directory.resolve("old.gz").toString();
        Cli.on(ReleasedDatabase.FORMAT_2.load().url(), "backup", old).succeeded();
        Sql target = Sql.emptyDatabase();
        Cli.on(target.url(), "restore", old).succeeded();
        String version = "select max(version::numeric) from flyway_bookpost";
        assertThat(target.value(version)).isEqualTo(source.value(version));
        try (TestService service = new TestService(target.url(), 4)) {
            service.signIn("ann@example.test", "correct-horse-9!");
            assertThat(service.emails()).isEmpty();
            for (String id : target.column("select id from email_outbox where set_aside_at is not null order by seq")) {
                Cli.on(target.url(), "outbox", "requeue", id).succeeded();
            }
            Cli.on(target.url(), "outbox", "resume").succeeded();
            Eventually.until(() -> service.emails().size() == 10);
        }
    }

    @Test
    void the_listing_of_uncertain_emails_shows_exactly_the_emails_that_may_have_been_sent() {
        Sql target = Sql.emptyDatabase();
        Cli.on(target.url(), "restore", backup.toString()).succeeded();
        Cli.recordRestore(target.url());
        target.execute("""
                insert into email_outbox (id, kind, version, reference, recipient, locale, payload, due_at, next_attempt_at)
                select gen_random_uuid(), 'booking-reminder', 1, gen_random_uuid(), 'ann@example.test', 'en', '{}', later, later
                from generate_series(1, 600), cast(now() + '7 days' as timestamptz) later
                """);
        assertThat(Cli.on(target.url(), "outbox", "list", "--uncertain", "--limit", "10")
                        .succeeded()
                        .lines()
                        .map(line -> line.substring(0, 36)))
                .hasSize(10)
                .containsExactlyInAnyOrderElementsOf(target.column("select id from email_outbox where uncertain"));
        Cli shorter = Cli.on(target.url(), "outbox", "list", "--uncertain", "--limit", "3");
        assertThat(shorter.succeeded()).hasLineCount(3);
        assertThat(shorter.err()).contains("--limit");
    }

    @Test
    void a_restore_advises_repeating_later_changes_before_resuming() {
        assertThat(Cli.on(Sql.emptyDatabase().url(), "restore", backup.toString())
                        .succeeded())
                .containsSubsequence("made after the backup", "docs/operating/restore.md", "outbox resume");
    }

    @Test
    void the_file_is_private_and_never_overwritten() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
                .isEqualTo("rw-------");
        assertThat(Cli.on(source.url(), "backup", backup.toString()).failed(1)).contains("already exists");
    }

    @Test
    void a_failed_backup_leaves_no_file(@TempDir Path empty) {
        Cli.on(Sql.emptyDatabase().url(), "backup", empty.resolve("backup").toString())
                .failed(1);
        Cli.run(
                        "backup",
                        "--embedded",
                        "--data-dir",
                        empty.toString(),
                        empty.resolve("backup").toString())
                .failed(1);
        assertThat(empty).isEmptyDirectory();
    }

    @Test
    void a_database_that_is_not_empty_is_refused() {
        List<String> before = source.rows("email_outbox");
        assertThat(Cli.on(source.url(), "restore", backup.toString()).failed(1)).contains("not empty");
        assertThat(source.rows("email_outbox")).isEqualTo(before);
    }

    @Test
    void a_restore_names_its_database_and_the_setting_that_overrides_the_usual_one() {
        Sql usual = Sql.emptyDatabase();
        Sql other = Sql.emptyDatabase();
        String name = "select '/' || current_database()";

        assertThat(Cli.on(usual.url(), "restore", "--db-migrate-url=" + other.url(), backup.toString())
                        .succeeded())
                .contains(other.value(name) + ", which BOOKPOST_DB_MIGRATE_URL names.");
        assertThat(Cli.on(usual.url(), "restore", backup.toString()).succeeded())
                .contains(usual.value(name) + ".");
    }

    @Test
    void a_truncated_damaged_or_newer_file_changes_nothing() throws IOException {
        Sql target = Sql.emptyDatabase();
        byte[] bytes = Files.readAllBytes(backup);
        for (int length : List.of(0, 12, bytes.length / 2, bytes.length - 1)) {
            assertRefused(target, Files.write(directory.resolve("bad"), Arrays.copyOf(bytes, length)), "truncated");
        }
        bytes[bytes.length / 2]++;
        assertRefused(target, Files.write(directory.resolve("bad"), bytes), "damaged");
        assertRefused(target, edited("(?s)(?<=\ntable\tmember_token)([^\n]*\n[^\n]*\n).*", "$1"), "truncated");
        assertRefused(target, edited("schema\tbookpost\t.*", "schema\tbookpost\t999"), "newer version");
        assertRefused(target, edited("\tOPERATOR\t", "\tKING\t"), "constraint");
    }

    private static Path edited(String pattern, String replacement) throws IOException {
        Path file = directory.resolve("edited");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(backup));
                OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replaceFirst(pattern, replacement)
                    .getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private static void assertRefused(Sql target, Path file, String reason) {
        assertThat(Cli.on(target.url(), "restore", file.toString()).failed(1)).contains(reason);
        assertThat(target.tables()).isEmpty();
    }
}
