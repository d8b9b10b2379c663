package dev.bookpost.tests.booking;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.jdbc.Tables;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** One studio for the tests that move the clock. Each test starts on Monday 1 March 2027 at 10:01, without resources. */
public abstract class ClockFixture {
    protected static final MovableClock CLOCK = new MovableClock();
    protected static final TestStudio STUDIO = new TestStudio("studio_clock", CLOCK, 1_000);
    protected static final Person DESK = STUDIO.operator;
    protected static final Client OWNER = DESK.client();
    protected static final int WEEK = 7 * 24;
    protected static final int VISITS = 100;

    protected final Person ann = memberWithPass("Ann");
    protected final Person bo = memberWithPass("Bo");

    @AfterEach
    protected void emptyTheStudio() {
        CLOCK.now = TestStudio.NOW;
        Tables.empty(
                STUDIO.db,
                "resource",
                "member_pass",
                "staff_subscription",
                "calendar_feed",
                "email_outbox",
                "closure_check");
        STUDIO.db.execute("delete from member where id <> ?", DESK.member().id());
        STUDIO.db.execute("update studio set closures = '[]'");
    }

    /** Moves the clock, and runs the scheduled jobs. Nobody's session ends. */
    protected static void passTo(Instant moment) {
        STUDIO.db.execute(
                "update member_token set expires_at = expires_at + interval '1 year' where expires_at < '2028-01-01'");
        STUDIO.useCases.resources().returnClosedVisits();
        CLOCK.now = moment;
        STUDIO.useCases.resources().returnClosedVisits();
        STUDIO.useCases.waitlists().review();
    }

    protected static Person memberWithPass(String name) {
        Person person = STUDIO.member(name);
        OWNER.post(passesOf(person), "{'visits': " + VISITS + "}").expect(201);
        return person;
    }

    protected static String passesOf(Person person) {
        return "/api/members/" + person.member().id() + "/passes";
    }

    protected static int visitsUsed(Person person) {
        return VISITS
                - OWNER.get(passesOf(person)).json().at("/items/0/remaining").asInt();
    }

    /** Adds a class for two that needs a pass, with a deadline of two hours. */
    protected static UUID yoga(String hours) {
        return STUDIO.resource("""
                'name': 'Yoga', 'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'requiresPass': true, 'freeCancelHours': 2,
                'hours': {%s}""".formatted(hours));
    }

    protected static String book(Person person, UUID resource, int hour) {
        return person.book(resource, hour, hour + 1).expect(201).text("id");
    }

    protected static Client.Answer read(String booking) {
        return OWNER.get("/api/bookings/" + booking).expect(200);
    }

    protected static void edit(UUID resource, String fields) {
        OWNER.send("PATCH", "/api/resources/" + resource, "{" + fields + "}").expect(200);
    }

    protected static void mark(String booking, String attendance) {
        OWNER.send("PUT", "/api/bookings/" + booking + "/attendance", "{'attendance': '" + attendance + "'}")
                .expect(200);
    }

    protected static String classList(UUID resource, int hour) {
        return "/studio/bookings?resource=%s&from=%s&to=%s"
                .formatted(resource, TestStudio.at(hour), TestStudio.at(hour + 1));
    }

    /** Returns the page on which a time is booked. */
    protected static String choice(UUID resource, int hour) {
        return "/resources/" + resource + "/book?start=" + TestStudio.at(hour) + "&minutes=60";
    }

    /** Sends the class list's form that adds a member. */
    protected static String addToClass(UUID resource, int hour, Person person, String... more) {
        Stream<String> fields = Stream.of(
                "action=add",
                "confirm=1",
                "minutes=60",
                "member=" + person.member().id(),
                "start=" + LocalDateTime.ofInstant(TestStudio.at(hour), ZoneOffset.UTC));
        return DESK.submit(
                classList(resource, hour),
                Stream.concat(fields, Stream.of(more)).toArray(String[]::new));
    }

    /** Returns the kinds of queued emails, apart from the welcome. */
    protected static List<String> emails(Person person) {
        return STUDIO.column(
                "select kind from email_outbox where recipient = ? and kind <> 'member-welcome' order by seq",
                person.email());
    }

    /** Returns the plain text of the latest queued email of a kind, on one line. */
    protected static String email(Person person, String kind) {
        return QueuedEmails.of(STUDIO, person, kind).getLast().getPlainText().replaceAll("\\s+", " ");
    }
}
