package dev.bookpost.db.schema.internal;

import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.jspecify.annotations.NullMarked;

/** The outbox's migrations on MySQL, MariaDB and H2, where its tables have a prefix and are beside the application's. */
@NullMarked
public final class PrefixedMigrations {

    private static final int MAX_ATTEMPTS = 3;

    /** Flyway's lock on H2 ends with the first DDL statement. */
    private static final Object IN_THIS_PROCESS = new Object();

    private final Flyway flyway;

    public PrefixedMigrations(DataSource database, DatabaseKind kind, String prefix) {
        flyway = Flyway.configure(PrefixedMigrations.class.getClassLoader())
                .dataSource(database)
                .locations(kind == DatabaseKind.H2 ? "classpath:db/h2/outbox" : "classpath:db/mysql/outbox")
                .placeholders(Map.of("prefix", prefix))
                .table(prefix + "flyway")
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .loggers("slf4j")
                .load();
    }

    /** Returns whether every migration of this release has been applied, unchanged. It changes nothing. */
    public boolean isUpToDate() {
        return flyway.validateWithResult().validationSuccessful;
    }

    /**
     * Applies the pending migrations, and repeats one that failed earlier. It tries again after an error, because
     * Flyway's lock does not cover the creation of its own table.
     */
    public void migrate() {
        for (int attempt = 1; !isUpToDate(); attempt++) {
            try {
                repairAndMigrate();
                return;
            } catch (FlywayException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void repairAndMigrate() {
        synchronized (IN_THIS_PROCESS) {
            MigrationInfo last = flyway.info().current();
            if (last != null && last.getState().isFailed()) {
                flyway.repair();
            }
            flyway.migrate();
        }
    }
}
