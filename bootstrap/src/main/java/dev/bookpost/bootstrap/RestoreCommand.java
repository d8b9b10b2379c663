package dev.bookpost.bootstrap;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.backup.Restore;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** The {@code restore} command. */
@Command(name = "restore", description = "Restore a backup into an empty database, and leave the outbox paused.")
@NullMarked
final class RestoreCommand extends BackupFileCommand {

    @Override
    void run() throws IOException, SQLException {
        if (Files.isRegularFile(file) || !Files.exists(file)) { // A pipe can be read only once.
            Restore.verify(file); // Fail before an embedded database is created.
        }
        Restore.Result result;
        try (HikariDataSource pool = settings.openAsOwner()) {
            result = Restore.into(pool, file);
        }
        for (String table : result.skippedTables()) {
            System.err.println("bookpost: The table " + table + " is not part of Bookpost and was not restored.");
        }
        System.out.printf(
                "Restored %,d rows. All sessions and API tokens have ended, and the outbox is paused.%n",
                result.rows());
        System.out.printf(
                "Emails that may have been sent since the backup, now marked uncertain: %,d%n",
                result.uncertainEmails());
        System.out.println("Next steps:");
        System.out.println("  1. Put the original secret key in BOOKPOST_SECRET_KEY or, in embedded mode, in "
                + SecretKeyFile.in(settings.dataDir));
        System.out.println("  2. Review those emails: bookpost outbox list --state PENDING --uncertain --limit "
                + Math.max(1, result.uncertainEmails()));
        System.out.println("  3. Repeat the booking changes, erasures and discards made after the backup.");
        System.out.println("     See docs/booking/backup.md#restore");
        System.out.println("  4. Resume sending: bookpost outbox resume");
    }
}
