package dev.bookpost.tests.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.jdbc.Sql;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class BackupSurroundingsTest {

    @TempDir
    private Path directory;

    @Test
    void a_backup_names_the_library_outbox_that_it_leaves_out() {
        Sql database = Sql.emptyDatabase();
        String file = directory.resolve("backup").toString();
        Cli.on(database.url(), "migrate", "--outbox-schema", "shop_mail").succeeded();
        assertThat(Cli.on(database.url(), "backup", file).failed(1)).contains("shop_mail", "pg_dump");

        database = Sql.emptyDatabase(); // the service refuses to come second
        Cli.on(database.url(), "migrate").succeeded();
        Cli.on(database.url(), "migrate", "--outbox-schema", "shop_mail").succeeded();
        Cli backup = Cli.on(database.url(), "backup", file);
        backup.succeeded();
        assertThat(backup.err()).contains("shop_mail", "pg_dump").doesNotContain("public");
    }

    @Test
    void a_backup_removes_abandoned_partial_files_and_nothing_else() throws IOException {
        Files.writeString(directory.resolve(".bookpost-backup-1.partial"), "killed");
        Files.createFile(directory.resolve(".bookpost-backup-2.partial")); // not locked yet
        Files.writeString(directory.resolve(".bookpost-backup3.partial"), "0.3 is writing this, without a lock");
        Path old = Files.writeString(directory.resolve(".bookpost-backup4.partial"), "0.3 was killed");
        Path other = Files.writeString(directory.resolve("notes.partial"), "not ours");
        Files.setLastModifiedTime(old, FileTime.from(Instant.EPOCH));
        Files.setLastModifiedTime(other, FileTime.from(Instant.EPOCH));

        Cli.on(Program.DATABASE, "backup", directory.resolve("backup").toString())
                .succeeded();

        assertThat(directory.toFile().list())
                .containsExactlyInAnyOrder(
                        "backup", "notes.partial", ".bookpost-backup-2.partial", ".bookpost-backup3.partial");
    }
}
