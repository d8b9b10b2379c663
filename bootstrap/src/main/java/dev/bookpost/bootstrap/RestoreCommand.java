package dev.bookpost.bootstrap;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.settings.DatabaseUrl;
import dev.bookpost.db.backup.Restore;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** The {@code restore} command. */
@Command(
        name = "restore",
        description = "Restore a backup into an empty database. The service then starts with sending paused.")
@NullMarked
final class RestoreCommand extends BackupFileCommand {

    @Override
    void run() throws IOException, SQLException {
        if (Files.isRegularFile(file) || !Files.exists(file)) { // A pipe can be read only once.
            Restore.verify(file); // Fail before an embedded database is created.
        }
        Restore.Result result;
        try (HikariDataSource pool = settings.openAsOwner()) {
            System.out.printf(
                    "Restoring into %s%s.%n",
                    DatabaseUrl.parse(settings.dbUrl).orElseThrow().address(),
                    settings.dbMigrateUrl == null ? "" : ", which BOOKPOST_DB_MIGRATE_URL names");
            result = Restore.into(pool, file);
        }
        for (String table : result.skippedTables()) {
            System.err.println("bookpost: The table " + table + " is not part of Bookpost and was not restored.");
        }
        System.out.printf("Restored %,d rows, and marked the database as restored.%n", result.rows());
        System.out.printf("""
                Next steps:
                  1. Put the original secret key in BOOKPOST_SECRET_KEY or in %s
                  2. Start the service. It ends all sessions and API tokens, sets the backup's due emails aside, and keeps sending paused
                  3. Repeat the changes that were made after the backup. Follow docs/operating/restore.md#the-booking-service from step 4
                  4. Resume sending: bookpost outbox resume
                """, SecretKeyFile.in(settings.dataDir));
    }
}
