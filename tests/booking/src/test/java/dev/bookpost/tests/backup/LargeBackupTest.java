package dev.bookpost.tests.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Tag("load")
class LargeBackupTest {

    @TempDir
    Path directory;

    @Test
    void a_million_rows_under_write_load_are_consistent_and_fit_in_a_small_heap() throws Exception {
        Sql source = Sql.sampleDatabase();
        source.execute("""
                insert into email_history (
                    id, seq, kind, reference, recipient, locale, enqueued_at, due_at, attempt_count, uncertain, state,
                    log)
                select md5(n::text)::uuid, -n, 'booking-confirmed', md5(n::text)::uuid, n || '@mail.example', 'en',
                       now(), now(), 0, false, 'SENT', '[]'
                from generate_series(1, 1000000) n
                """);
        String file = directory.resolve("backup.gz").toString();
        try (TestService service = new TestService(source.url(), 4)) {
            assertThat(service.invite("first@mail.example")).isEqualTo(201);
            Process backup =
                    Cli.process("32m", "backup", "--db-url", source.url(), file).start();
            for (int i = 0; backup.isAlive(); i++) {
                assertThat(service.invite("guest" + i + "@mail.example")).isEqualTo(201);
            }
            assertSucceeds(backup);
        }
        Sql target = Sql.emptyDatabase();
        assertSucceeds(
                Cli.process("32m", "restore", "--db-url", target.url(), file).start());

        assertThat(target.count("email_history where seq < 0")).isEqualTo(1_000_000);
        // Each member was committed with one email, which later moved from the outbox to the history.
        assertThat(target.column("select email from member where name = 'Guest' order by 1"))
                .isNotEmpty()
                .hasSizeLessThan(source.count("member where name = 'Guest'"))
                .isEqualTo(target.column("select recipient from email where seq > 0 order by 1"));
    }

    private static void assertSucceeds(Process process) throws Exception {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
