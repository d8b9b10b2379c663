package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.db.schema.Scripts;
import dev.bookpost.tests.jdbc.Sql;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;

/**
 * Loads the tables that a released library wrote on MariaDB or H2. As in {@link ReleasedDatabase}, their times are shifted so
 * that they were written two days ago.
 */
public final class ReleasedTables {

    private static final Duration AGE = Duration.ofDays(2);

    private ReleasedTables() {}

    /** Loads the dump into an empty database of MariaDB or MySQL, and returns its URL. */
    public static String loadMariaDbDump(int format, String url) throws SQLException {
        String dump = Scripts.read("formats/format-" + format + "-library-mariadb.sql");
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            if (connection.getMetaData().getDatabaseProductName().equals("MySQL")) {
                // MySQL refuses the values that MariaDB dumps for the two generated columns.
                dump = dump.replaceAll(
                        "(?m)^(INSERT INTO `(?:bookpost|reviewed)_email` .*),'(?:URGENT|BULK|SENDING|DEAD|FINISHED)',[01]((,.+)?\\);)$",
                        "$1,DEFAULT,DEFAULT$2");
            }
            for (String sql : dump.strip().split(";\n")) {
                statement.execute(sql);
            }
        }
        return withShiftedTimes(format, url);
    }

    /** Returns the URL of a copy in this folder. */
    static String loadH2File(int format, Path folder) throws IOException {
        String name = "/formats/format-" + format + "-library-h2.mv.db.gz";
        try (InputStream file = new GZIPInputStream(ReleasedTables.class.getResourceAsStream(name))) {
            Files.copy(file, folder.resolve("shop.mv.db"));
        }
        String url = "jdbc:h2:file:" + folder.resolve("shop") + ";USER=sa";
        return withShiftedTimes(format, url);
    }

    /** From format 11 on, nothing ages before the end of 2036. */
    private static String withShiftedTimes(int format, String url) {
        if (format < 11) {
            shiftTimes(new Sql(url), AGE);
        }
        return url;
    }

    /**
     * Resets the two things in format 6 that age within days, on any database. The counts for the limit per recipient date
     * from now, and the sleeping emails have an hour left to sleep.
     */
    static void renewTallyAndSleep(String url, List<String> sleepingIds) {
        Sql database = new Sql(url);
        String sleeping = " where id in ('" + String.join("', '", sleepingIds) + "')";
        if (url.startsWith("jdbc:postgresql:")) {
            database.execute("update bookpost.email_tally set due_at = now()");
            database.execute("update bookpost.email_outbox set next_attempt_at = now() + '1 hour'" + sleeping);
        } else {
            long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
            database.execute("update bookpost_tally set due_at = " + now);
            database.execute(
                    "update bookpost_email set next_attempt_at = " + (now + TimeUnit.HOURS.toMicros(1)) + sleeping);
        }
    }

    /**
     * Shifts the times in format 7 or 8 as if it had just been written, on any database. A dispatcher is then still resting, an
     * alert at exit is silenced for an hour, and no email is delayed yet.
     */
    static void renew(String url) {
        if (url.startsWith("jdbc:postgresql:")) {
            shiftPostgresTimesToNow(new Sql(url));
        } else {
            shiftTimes(new Sql(url), Duration.ZERO);
        }
    }

    /** Also moves the last report an hour back, which makes the next one due. */
    static void renewAndMakeReportDue(String url) {
        renew(url);
        Sql database = new Sql(url);
        if (url.startsWith("jdbc:postgresql:")) {
            database.execute("update bookpost.outbox_alert set claimed_until = claimed_until - interval '1 hour'"
                    + " where kind = 'report:made-at'");
        } else {
            database.execute("update bookpost_alert set reserved_until = reserved_until - " + TimeUnit.HOURS.toMicros(1)
                    + " where name = 'report:made-at'");
        }
    }

    /** Ends the time during which no process may post this alert, on any database. */
    static void allowAlert(String url, String name) {
        String update = url.startsWith("jdbc:postgresql:")
                ? "update bookpost.outbox_alert set claimed_until = 'epoch' where kind = "
                : "update bookpost_alert set reserved_until = 0 where name = ";
        new Sql(url).execute(update + "'" + name + "'");
    }

    /** Returns the ids of the emails whose contents are kept after sending, on any database. */
    static List<String> idsWithKeptContents(String url) {
        String table = url.startsWith("jdbc:postgresql:") ? "bookpost.email_kept" : "bookpost_kept";
        return new Sql(url)
                .column("select email_id from " + table + " where payload is not null or shared_payload is not null");
    }

    private static void shiftPostgresTimesToNow(Sql database) {
        List<String> updates = database.column("""
                select format('update bookpost.%1$I set %2$I = %2$I + interval %3$L where %2$I > ''epoch''',
                    table_name, column_name, (select now() - max(enqueued_at) from bookpost.email_outbox))
                from information_schema.columns join pg_tables on (schemaname, tablename) = (table_schema, table_name)
                where table_schema = 'bookpost' and udt_name = 'timestamptz' and is_generated = 'NEVER'""");
        assertThat(updates).hasSizeGreaterThan(10);
        database.executeAll(updates);
    }

    /** These tables store a time as microseconds since 1970. Zero means that it is not set. */
    private static void shiftTimes(Sql database, Duration age) {
        long writtenAt = Long.parseLong(database.value("select max(enqueued_at) from bookpost_email"));
        long shift = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now().minus(age)) - writtenAt;
        List<String> updates = database.column("""
                select concat('update ', table_name, ' set ', column_name, ' = ', column_name, ' + %d where ', column_name, ' > 0')
                from information_schema.columns
                where table_schema = schema() and lower(data_type) = 'bigint'
                    and lower(column_name) regexp '_(at|since|until)$'""".formatted(shift));
        assertThat(updates).hasSizeGreaterThan(10);
        database.executeAll(updates);
    }
}
