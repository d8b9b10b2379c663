package dev.bookpost.spring.internal.schema;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxStoreException;
import dev.bookpost.spring.internal.config.OutboxProperties;
import dev.bookpost.spring.internal.config.OutboxSetupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Explains why an application that may not migrate the outbox's tables cannot start. */
@NullMarked
public final class PendingMigrations {

    private static final String GRANTS = "check the grants in docs/databases.md.";

    private PendingMigrations() {}

    /** Returns the failure to throw. With {@code migration-script}, it first writes the SQL to that file. */
    public static OutboxSetupException writeOrExplain(
            MailOutboxBuilder builder, OutboxProperties properties, boolean isPostgres) {
        String file = properties.migrationScript();
        if (file != null && !file.isBlank()) {
            return writeScript(builder, Path.of(file).toAbsolutePath());
        }
        return new OutboxSetupException(
                "bookpost.outbox.migrate is false, but the outbox's schema is missing or out of date, or this role cannot use it.",
                (isPostgres
                                ? "As its owner, run: bookpost migrate --outbox-schema "
                                        + requireNonNullElse(properties.schema(), "bookpost") + ". Then "
                                : "Create the tables as a user who may do so, and ")
                        + GRANTS + " To get the SQL instead, set bookpost.outbox.migration-script to a file.");
    }

    private static OutboxSetupException writeScript(MailOutboxBuilder builder, Path file) {
        String sql;
        try {
            sql = builder.migrationSql();
        } catch (OutboxStoreException e) {
            OutboxSetupException failure = new OutboxSetupException(
                    "The outbox's migration history could not be used: " + e.getMessage(),
                    "If this database user may not read it, ask its owner to " + GRANTS);
            failure.initCause(e);
            return failure;
        }
        if (sql.isEmpty()) {
            return new OutboxSetupException(
                    "The outbox's tables are up to date, but this database user cannot use them.",
                    "Ask their owner to " + GRANTS);
        }
        try {
            Files.createDirectories(requireNonNullElse(file.getParent(), file));
            Files.writeString(file, sql);
        } catch (IOException e) {
            return new OutboxSetupException(
                    "The outbox has pending migrations, but their SQL could not be written: " + e + ".",
                    "Set bookpost.outbox.migration-script to a file that this process may write.");
        }
        return new OutboxSetupException(
                "The outbox has pending migrations. Their SQL was written to " + file + ".",
                "Apply that script and the grants in its first comment, and then start the application again. If you have already applied it, "
                        + GRANTS);
    }
}
