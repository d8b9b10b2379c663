package dev.bookpost.bootstrap;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.db.backup.Backup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;

/** The {@code backup} command. */
@Command(
        name = "backup",
        description = "Write a consistent snapshot of the database to a new file. The service can keep running.")
@NullMarked
final class BackupCommand extends BackupFileCommand {

    @Override
    void run() throws IOException, SQLException {
        try (HikariDataSource pool = settings.open()) {
            for (String schema : Backup.otherOutboxSchemas(pool)) {
                System.err.println("bookpost: The outbox in the schema " + schema + " is not part of this backup."
                        + " Back it up together with its application's tables, for example with pg_dump.");
            }
            System.out.printf("Backed up %,d rows to %s.%n", Backup.write(pool, file), file);
        }
        Path keyFile = SecretKeyFile.in(settings.dataDir);
        System.out.printf(
                "The backup does not contain the secret key (%s).%n",
                Files.exists(keyFile) ? keyFile : "BOOKPOST_SECRET_KEY");
        System.out.println("Keep a copy of the key separately. Queued emails cannot be sent without it.");
    }
}
