package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.bookpost.db.schema.Scripts;
import dev.bookpost.tests.database.Sql;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.regex.Pattern;

/** A database written by a released version, with all dates shifted so that it was written two days ago. */
public enum ReleasedDatabase {
    FORMAT_1("format-1"),
    FORMAT_2("format-2"),
    FORMAT_3("format-3"),
    FORMAT_4("format-4"),
    /** The {@code bookpost} schema of an application that uses the library of 0.3. */
    LIBRARY_3("library-3"),
    LIBRARY_4("format-4-library-postgresql");

    private static final Pattern DATE = Pattern.compile("20\\d\\d-\\d\\d-\\d\\d(?=[ T]\\d\\d:|['\"])");

    @SuppressWarnings("TimeInStaticInitializer") // The dump and its expectations need the same shift.
    private static final long SHIFT_DAYS =
            ChronoUnit.DAYS.between(LocalDate.of(2026, 12, 27), LocalDate.now(ZoneOffset.UTC));

    private final String file;

    ReleasedDatabase(String file) {
        this.file = file;
    }

    public Sql load() {
        Sql database = Sql.emptyDatabase();
        database.execute(read(".sql"));
        return database;
    }

    /** Keeps the original dates, which are also those in a backup of it. */
    Sql loadUnshifted() {
        Sql database = Sql.emptyDatabase();
        database.execute(Scripts.read("formats/" + file + ".sql"));
        return database;
    }

    /** Returns that version's API responses, and the IDs of its queued emails and reminders. */
    JsonNode expectations() throws IOException {
        return new JsonMapper().readTree(read(".json"));
    }

    private String read(String extension) {
        return DATE.matcher(Scripts.read("formats/" + file + extension))
                .replaceAll(date ->
                        LocalDate.parse(date.group()).plusDays(SHIFT_DAYS).toString());
    }
}
