package dev.bookpost.db.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.jspecify.annotations.NullMarked;

/**
 * The pending migrations of the outbox as one script, with the rows that Flyway would add to its history. Nothing in it depends on the
 * database's name or users, and it leaves out what the history already has. So a script that was written in one environment can be
 * applied in any other that has at least the same version.
 *
 * @param from the version that the database has, which is 0 without the outbox's tables
 */
@NullMarked
record MigrationScript(MigrationFolder folder, String from, List<MigrationInfo> pending) {

    private static final String EMPTY = "0";

    /** Flyway's own table, without its end, which differs between databases. */
    private static final String HISTORY = """
            create table if not exists "%1$s" (
                "installed_rank" int           not null,
                "version"        varchar(50),
                "description"    varchar(200)  not null,
                "type"           varchar(20)   not null,
                "script"         varchar(1000) not null,
                "checksum"       int,
                "installed_by"   varchar(100)  not null,
                "installed_on"   timestamp     not null default now(),
                "execution_time" int           not null,
                "success"        boolean       not null,
                constraint "%1$s_pk" primary key ("installed_rank")%2$s
            """;

    private static final String HISTORY_ROW = """
            insert into %1$s ("installed_rank", "version", "description", "type", "script", "checksum",
                "installed_by", "execution_time", "success")
            select coalesce(max("installed_rank"), 0) + 1, '%2$s', '%3$s', 'SQL', '%4$s', %5$d,
                current_user, 0, true from %1$s
            having count(case when "version" = '%2$s' then 1 end) = 0;
            """;

    /**
     * Finds what a migration would apply. As there, one that failed is repeated.
     *
     * @throws FlywayException if an applied migration differs from this release's
     */
    static MigrationScript of(MigrationFolder folder, MigrationInfoService history) {
        String from = EMPTY;
        List<MigrationInfo> pending = new ArrayList<>();
        for (MigrationInfo migration : history.all()) {
            MigrationState state = migration.getState();
            if (state == MigrationState.PENDING || state == MigrationState.FAILED) {
                pending.add(migration);
            } else if (state == MigrationState.SUCCESS && migration.isChecksumMatching()) {
                from = migration.getVersion().getVersion();
            } else if (state.isResolved() && state != MigrationState.BASELINE) {
                throw new FlywayException(
                        "The outbox's migration history does not match this release at " + migration.getScript());
            }
        }
        return new MigrationScript(folder, from, pending);
    }

    /** Whether the database has none of the outbox's migrations. */
    boolean isFirst() {
        return from.equals(EMPTY);
    }

    /** Returns the opening comment. Takes how to apply the script, and the grants for the placeholder {@code APP_USER}. */
    String header(String howToApply, List<String> grants) {
        String text = """
                Migrates the tables of Bookpost's outbox from version %s to version %s.
                It skips migrations that are already applied.
                %s

                The application needs these grants. Replace APP_USER with its database user.
                %s
                """.formatted(
                        isFirst() ? "0 (no tables)" : from,
                        pending.getLast().getVersion(),
                        howToApply,
                        String.join("\n", grants).indent(2));
        return text.strip().lines().map(line -> ("-- " + line).strip() + "\n").collect(Collectors.joining()) + "\n";
    }

    /** Returns the statements that create the history table, unless it exists. */
    String createHistory(String table) {
        String index = "\"" + table + "_s_idx\"";
        boolean isMysql = folder == MigrationFolder.MYSQL; // which has no "create index if not exists"
        String end = isMysql
                ? ",\n    index " + index + " (\"success\")\n) engine = InnoDB;\n"
                : "\n);\ncreate index if not exists " + index + " on \"" + table + "\" (\"success\");\n";
        return quoted(HISTORY.formatted(table, end));
    }

    /** Returns a condition that is true if the history has this migration. */
    String appliedCondition(String table, String version) {
        return quoted(
                "exists (select 1 from \"%s\" where \"version\" = '%s' and \"success\")".formatted(table, version));
    }

    /** Returns what to say if the database is older than the version that this script starts from. MySQL can show 64 characters. */
    String tooOldMessage() {
        return "First apply the script that migrates the outbox to version " + from;
    }

    /** Returns the pending migrations. The function returns the SQL of one. */
    String migrations(Function<MigrationInfo, String> sqlOf) {
        return pending.stream()
                .map(migration -> "\n-- " + migration.getScript() + "\n\n"
                        + sqlOf.apply(migration).strip() + "\n")
                .collect(Collectors.joining());
    }

    /** Returns the statements that record the migrations. They come last, so that an interrupted script can be applied again. */
    String recordInHistory(String table) {
        String name = '"' + table + '"';
        StringBuilder sql = new StringBuilder("\n-- The migration history\n\n");
        if (folder != MigrationFolder.POSTGRESQL) { // where a failure leaves no row
            String versions = pending.stream()
                    .map(migration -> "'" + migration.getVersion() + "'")
                    .collect(Collectors.joining(", "));
            sql.append("delete from %s where \"installed_rank\" > 0 and not \"success\" and \"version\" in (%s);\n"
                    .formatted(name, versions));
        }
        for (MigrationInfo migration : pending) {
            int checksum = MigrationFolder.checksum(folder.read(migration.getScript()));
            sql.append(HISTORY_ROW.formatted(
                    name, migration.getVersion(), migration.getDescription(), migration.getScript(), checksum));
        }
        return quoted(sql.toString());
    }

    private String quoted(String sql) {
        return folder == MigrationFolder.MYSQL ? sql.replace('"', '`') : sql;
    }
}
