package dev.bookpost.db.schema;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The outbox's migrations on MySQL, MariaDB and H2, where its tables have a prefix and are beside the application's. */
@NullMarked
public final class PrefixedMigrations {

    private static final int MAX_ATTEMPTS = 3;

    /** Flyway's lock on H2 ends with the first DDL statement. */
    private static final Object IN_THIS_PROCESS = new Object();

    /** MySQL's errors for a missing privilege on a database and on a table. */
    private static final Set<Integer> ACCESS_DENIED = Set.of(1044, 1142);

    /** They cannot be listed from the database, which hides a table from a user who has no grant on it. */
    private static final List<String> TABLES = List.of(
            "email",
            "content",
            "dedup",
            "bounce",
            "act",
            "capture",
            "suppression",
            "control",
            "dispatcher",
            "alert",
            "mailbox_failure",
            "delivery",
            "tally",
            "provider");

    /** A user without a grant on these can still send, so an upgrade that adds one stops no emails. */
    private static final List<String> OPTIONAL_TABLES = List.of("kept", "copy", "origin", "event");

    private static final String HOW_TO_APPLY = """
            Apply it in the application's database, with a client that stops at the first error: mysql DATABASE < FILE
            If it is interrupted, apply it again.""";

    /** SIGNAL needs a stored program, so the message is the name of a column that does not exist. */
    private static final String MYSQL_CHECK = """
            set @bookpost_check = if(
                %s,
                'do 0', 'select `%s`');
            prepare bookpost_check from @bookpost_check;
            deallocate prepare bookpost_check;
            set @bookpost_check = null;
            """;

    private static final String H2_CHECK = "select case when not %s then signal('45000', '%s') end;\n";

    private static final String HAS_TABLE =
            "exists (select 1 from information_schema.tables where table_schema = schema() and table_name = '%s')";

    /** The client's character set would otherwise become part of the generated columns. */
    private static final String MYSQL_BEGINNING = """

            set @bookpost_charset = @@character_set_client, @bookpost_collation = @@collation_connection;
            set character_set_client = utf8mb4, character_set_connection = utf8mb4;
            """;

    private static final String MYSQL_END = """
            commit;

            set character_set_client = @bookpost_charset, collation_connection = @bookpost_collation;
            set @bookpost_charset = null, @bookpost_collation = null;
            """;

    private final DataSource database;
    private final boolean isH2;
    private final String name;
    private final String prefix;
    private @Nullable Flyway flyway;

    /** @param name the database that holds the tables, or their schema on H2 */
    public PrefixedMigrations(DataSource database, DatabaseKind kind, String name, String prefix) {
        this.database = database;
        this.isH2 = kind == DatabaseKind.H2;
        this.name = name;
        this.prefix = prefix;
    }

    /** An up-to-date schema never needs it. */
    private Flyway flyway() {
        if (flyway == null) {
            flyway = loadFlyway();
        }
        return flyway;
    }

    private Flyway loadFlyway() {
        return Flyway.configure(PrefixedMigrations.class.getClassLoader())
                .dataSource(new FlywayConnections(isH2).wrap(database))
                .defaultSchema(name)
                .createSchemas(false)
                .locations("classpath:" + folder().path())
                .placeholders(Map.of("prefix", prefix))
                .table(isH2 ? historyOnH2(database, name, prefix + "flyway") : prefix + "flyway")
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .loggers(FlywayLog.class.getName())
                .load();
    }

    private MigrationFolder folder() {
        return isH2 ? MigrationFolder.H2 : MigrationFolder.MYSQL;
    }

    private String qualified(String table) {
        String quote = isH2 ? "\"" : "`";
        return quote + name.replace(quote, quote + quote) + quote + "." + prefix + table;
    }

    /** Returns the qualified names of the tables that sending needs, that of the emails first. */
    public List<String> qualifiedTables() {
        return TABLES.stream().map(this::qualified).toList();
    }

    /**
     * Flyway quotes the name, so in lower case a test cleaner's unquoted {@code truncate} would not find the table. One that
     * 0.4 created keeps its name.
     */
    private static String historyOnH2(DataSource database, String schema, String name) {
        try (Connection connection = database.getConnection();
                ResultSet existing = connection.getMetaData().getTables(null, schema, name, null)) {
            if (existing.next()) {
                return existing.getString("TABLE_NAME");
            }
            return connection.getMetaData().storesUpperCaseIdentifiers() ? name.toUpperCase(Locale.ROOT) : name;
        } catch (SQLException e) {
            throw new FlywayException("Could not check the outbox's tables: " + e.getMessage(), e);
        }
    }

    /** Returns the names of the outbox's tables, including the history of its migrations. */
    public static List<String> tableNames(String prefix) {
        return Stream.of(TABLES, OPTIONAL_TABLES, List.of("flyway"))
                .flatMap(List::stream)
                .map(table -> prefix + table)
                .toList();
    }

    /** Returns the qualified names of the tables without which emails can still be sent. */
    public List<String> optionalTables() {
        return OPTIONAL_TABLES.stream().map(this::qualified).toList();
    }

    /** Returns whether every migration of this release has been applied, and this user can use the tables. It changes nothing. */
    public boolean isUsable() {
        return isUpToDate() && canUseTables();
    }

    private boolean canUseTables() {
        try (Reading reading = new Reading(database.getConnection());
                Statement statement = reading.connection().createStatement()) {
            for (String table : qualifiedTables()) {
                statement.execute("select 1 from " + table + " where 1 = 0");
            }
            return true;
        } catch (SQLException e) {
            if (String.valueOf(e.getSQLState()).startsWith("42")) { // a missing table or privilege
                return false;
            }
            throw new FlywayException("Could not check the outbox's tables: " + e.getMessage(), e);
        }
    }

    private boolean isUpToDate() {
        return matchesHistory() || flyway().validateWithResult().validationSuccessful;
    }

    private boolean matchesHistory() {
        try (Reading reading = new Reading(database.getConnection())) {
            return folder().matchesHistory(reading.connection(), qualified("flyway"));
        } catch (SQLException e) {
            return false; // the table may be missing, and Flyway reports anything worse
        }
    }

    /** Closing it ends the transaction that a query began, which not every pool does. */
    private record Reading(Connection connection) implements AutoCloseable {
        @Override
        public void close() throws SQLException {
            try (connection) {
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                }
            }
        }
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
                if (isDenied(e)) {
                    throw new FlywayException(
                            "This database user may not create or upgrade the outbox's tables. Grant it CREATE, ALTER"
                                    + " and INDEX. Or let an administrator migrate, and call skipMigrations() or set"
                                    + " bookpost.outbox.migrate=false. See docs/databases.md.",
                            e);
                }
                if (attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Returns the SQL that {@link #migrate} would run, or an empty string. It changes nothing. */
    public String sql() {
        if (matchesHistory()) {
            return ""; // without Flyway, which can keep its connection after a failed statement
        }
        MigrationScript script = MigrationScript.of(folder(), flyway().info());
        if (script.pending().isEmpty()) {
            return "";
        }
        String history = flyway().getConfiguration().getTable();
        List<String> grants = tableNames(prefix).stream()
                .map(table -> "grant select, insert, update, delete on " + table + " to APP_USER;")
                .toList();
        return script.header(isH2 ? "Apply it in the application's schema." : HOW_TO_APPLY, grants)
                + (script.isFirst() ? script.createHistory(history) : versionCheck(script, history))
                + (isH2 ? "" : MYSQL_BEGINNING)
                // These migrations are safe to repeat, so only the rows of the history are conditional.
                + script.migrations(
                        migration -> folder().read(migration.getScript()).replace("${prefix}", prefix))
                + (isH2 ? "" : "\nstart transaction;\n")
                + script.recordInHistory(history)
                + (isH2 ? "" : MYSQL_END);
    }

    private String versionCheck(MigrationScript script, String history) {
        String check = isH2 ? H2_CHECK : MYSQL_CHECK;
        return check.formatted(HAS_TABLE.formatted(history), script.tooOldMessage())
                + check.formatted(script.appliedCondition(history, script.from()), script.tooOldMessage());
    }

    private static boolean isDenied(Throwable failure) {
        return SqlCauses.of(failure).anyMatch(sql -> ACCESS_DENIED.contains(sql.getErrorCode()));
    }

    private void repairAndMigrate() {
        synchronized (IN_THIS_PROCESS) {
            MigrationInfo last = flyway().info().current();
            if (last != null && last.getState().isFailed()) {
                flyway().repair();
            }
            flyway().migrate();
        }
    }
}
