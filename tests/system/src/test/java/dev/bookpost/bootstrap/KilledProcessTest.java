package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
@Tag("crashes")
class KilledProcessTest {

    @TempDir
    private Path folder;

    /** A power cut or a stopped container also kills PostgreSQL's programs; {@code kill -9} leaves them running. */
    @ParameterizedTest
    @CsvSource({"PG_VERSION, true", "PG_VERSION, false", "global/pg_control, true", "server.log, false"})
    void the_start_after_a_killed_first_start_succeeds(String file, boolean withChildren) throws Exception {
        String[] migrate = {"migrate", "--embedded", "--data-dir", folder.toString()};
        Process first = start(migrate);
        Eventually.repeat(
                Duration.ofMinutes(2),
                () -> Stream.of(folder.toFile().listFiles()).anyMatch(entry -> new File(entry, file).exists()));
        List<ProcessHandle> children = first.descendants().toList();
        first.destroyForcibly().waitFor();
        if (withChildren) {
            children.forEach(ProcessHandle::destroyForcibly);
        }

        PostgresServer.start(folder).close();
        Cli.run(migrate).succeeded();
    }

    @Test
    void the_next_backup_removes_the_file_of_a_killed_one_but_not_of_a_running_one() throws Exception {
        Sql busy = Sql.sampleDatabase();
        String idle = Sql.sampleDatabase().url();
        try (Connection connection = DriverManager.getConnection(busy.url());
                Statement blocker = connection.createStatement()) {
            blocker.execute("begin; lock table booking");
            Process backup = start("backup", folder.resolve("killed").toString(), "--db-url", busy.url());
            try {
                Eventually.within(
                        Duration.ofMinutes(2),
                        () -> busy.count("pg_locks where not granted and relation = 'booking'::regclass") > 0);
                Cli.on(idle, "backup", folder.resolve("during").toString()).succeeded();
                assertThat(folder).isDirectoryContaining("glob:**.partial");
            } finally {
                backup.destroyForcibly().waitFor();
            }
        }
        Cli.on(idle, "backup", folder.resolve("after").toString()).succeeded();

        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactlyInAnyOrder(folder.resolve("during"), folder.resolve("after"));
        }
    }

    private static Process start(String... arguments) throws IOException {
        return Cli.process("128m", arguments)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }
}
