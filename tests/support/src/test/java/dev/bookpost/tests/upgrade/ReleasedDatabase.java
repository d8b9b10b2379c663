package dev.bookpost.tests.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.db.schema.Scripts;
import dev.bookpost.tests.jdbc.Sql;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * A database written by a released version. Its dates are shifted so that it was written two days ago, and nothing in it
 * ever expires. Dates more than two months ahead move by whole weeks, so that bookings still match their timetable.
 */
public enum ReleasedDatabase {
    FORMAT_1("format-1", "2026-12-25"),
    FORMAT_2("format-2", "2026-12-25"),
    FORMAT_3("format-3", "2026-12-25"),
    FORMAT_4("format-4", "2026-12-26"),
    FORMAT_5("format-5", "2026-12-28"),
    FORMAT_6("format-6", "2026-12-30"),
    FORMAT_7("format-7", "2026-12-31"),
    FORMAT_8("format-8", "2027-01-01"),
    FORMAT_9("format-9", "2027-01-02"),
    FORMAT_10("format-10", "2027-01-03"),
    /** From format 11 on, nothing ages before the end of 2036, so load these and their library's tables with {@link #loadUnshifted}. */
    FORMAT_11("format-11", "2027-01-04"),
    FORMAT_12("format-12", "2027-01-05"),
    /** The {@code bookpost} schema of an application that uses the library of 0.3. */
    LIBRARY_3("library-3", "2026-12-25"),
    LIBRARY_4("format-4-library-postgresql", "2026-12-26"),
    LIBRARY_5("format-5-library-postgresql", "2026-12-28"),
    LIBRARY_6("format-6-library-postgresql", "2026-12-30"),
    LIBRARY_7("format-7-library-postgresql", "2026-12-31"),
    LIBRARY_8("format-8-library-postgresql", "2027-01-01"),
    LIBRARY_9("format-9-library-postgresql", "2027-01-02"),
    LIBRARY_10("format-10-library-postgresql", "2027-01-03"),
    LIBRARY_11("format-11-library-postgresql", "2027-01-04"),
    LIBRARY_12("format-12-library-postgresql", "2027-01-05");

    private static final Pattern DATE = Pattern.compile("20\\d\\d-\\d\\d-\\d\\d(?=[ T]\\d\\d:|['\"])");

    @SuppressWarnings("TimeInStaticInitializer") // The dump and its expectations need the same shift.
    private static final LocalDate TWO_DAYS_AGO = LocalDate.now(ZoneOffset.UTC).minusDays(2);

    // Each dump is loaded once, and each test gets a copy that has not been migrated yet.
    private static final Map<ReleasedDatabase, Sql> SHIFTED = new ConcurrentHashMap<>();
    private static final Map<ReleasedDatabase, Sql> UNSHIFTED = new ConcurrentHashMap<>();

    private final String file;
    private final LocalDate writtenOn;

    ReleasedDatabase(String file, String writtenOn) {
        this.file = file;
        this.writtenOn = LocalDate.parse(writtenOn);
    }

    public Sql load() {
        Sql database =
                SHIFTED.computeIfAbsent(this, release -> loadDump(read(".sql"))).copy();
        if (includes(FORMAT_8)) { // The vouched request is held for only a day.
            database.execute("update booking set hold_until = now() + interval '1 day'"
                    + " where id in (select booking_id from booking_terms where address_vouched)");
        }
        if (includes(FORMAT_9)) { // The link to choose a first password lasts only an hour, and so does its email.
            database.execute("update member_token set expires_at = now() + interval '1 day' where purpose = 'RESET'");
            database.execute("update email_outbox set expires_at = now() + interval '1 day'"
                    + " where kind = 'member-password-reset'");
        }
        return database;
    }

    /** Whether this is that database of the service, or a later one up to format 10. Formats 7 to 10 were each migrated from the last. */
    boolean includes(ReleasedDatabase earlier) {
        return compareTo(earlier) >= 0 && compareTo(FORMAT_10) <= 0;
    }

    /** Keeps the original dates, which are also those in a backup of it. */
    Sql loadUnshifted() {
        return UNSHIFTED
                .computeIfAbsent(this, release -> loadDump(Scripts.read("formats/" + file + ".sql")))
                .copy();
    }

    private static Sql loadDump(String dump) {
        Sql database = Sql.emptyDatabase();
        database.execute(dump);
        return database;
    }

    /** Returns that version's API responses, and the IDs of its queued emails and reminders. */
    JsonNode expectations() throws IOException {
        JsonNode shifted = new JsonMapper().readTree(read(".json"));
        List<JsonNode> bookings = shifted.findParents("freeCancelUntil");
        List<JsonNode> originals = unshiftedExpectations().findParents("freeCancelUntil");
        for (int i = 0; i < bookings.size(); i++) {
            moveDeadlineWithStart((ObjectNode) bookings.get(i), originals.get(i));
        }
        return shifted;
    }

    /** The service computes the deadline from the start, so even a near deadline moves by whole weeks if its booking does. */
    private static void moveDeadlineWithStart(ObjectNode booking, JsonNode original) {
        Duration notice = Duration.between(time(original, "freeCancelUntil"), time(original, "start"));
        booking.put("freeCancelUntil", time(booking, "start").minus(notice).toString());
    }

    private static Instant time(JsonNode booking, String field) {
        return Instant.parse(booking.path(field).asText());
    }

    JsonNode unshiftedExpectations() throws IOException {
        return new JsonMapper().readTree(Scripts.read("formats/" + file + ".json"));
    }

    private String read(String extension) {
        return DATE.matcher(Scripts.read("formats/" + file + extension))
                .replaceAll(date -> shift(LocalDate.parse(date.group())).toString());
    }

    private LocalDate shift(LocalDate date) {
        ChronoUnit unit = date.isAfter(writtenOn.plusMonths(2)) ? ChronoUnit.WEEKS : ChronoUnit.DAYS;
        return date.plus(unit.between(writtenOn, TWO_DAYS_AGO), unit);
    }
}
