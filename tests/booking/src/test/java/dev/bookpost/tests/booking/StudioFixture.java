package dev.bookpost.tests.booking;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.TestStudio.Person;
import dev.bookpost.tests.jdbc.Tables;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;

/** One studio for all feature tests. Each test creates its own resources and members, which are deleted after its class. */
public abstract class StudioFixture {
    protected static final TestStudio STUDIO = new TestStudio("studio_features", 1_000);
    protected static final Client OWNER = STUDIO.operator.client();
    protected static final int WEEK = 7 * 24;

    /**
     * Deletes the resources, members and queued emails. Otherwise, one class's second operator would let another class
     * demote the owner, and each monthly report would cover hundreds of rooms. The studio's settings, the owner and the
     * history of emails and events remain.
     */
    @AfterAll
    static void emptyTheStudio() {
        Tables.empty(STUDIO.db, "resource", "member_pass", "staff_subscription", "calendar_feed", "email_outbox");
        STUDIO.db.execute(
                "delete from member where id <> ?", STUDIO.operator.member().id());
    }

    protected static String book(Person person, UUID resource, int hour) {
        return person.book(resource, hour, hour + 1).expect(201).text("id");
    }

    protected static Client.Answer join(Person person, UUID resource, int hour) {
        return person.client().post("/api/waitlist", request(resource, hour, ""));
    }

    protected static Client.Answer act(Person person, String booking, String action) {
        return person.client().post("/api/bookings/" + booking + "/" + action, "");
    }

    protected static Client.Answer move(Person person, String booking, int hour) {
        return person.client().post("/api/bookings/" + booking + "/reschedule", TestStudio.times(hour, hour + 1));
    }

    protected static String request(UUID resource, int hour, String more) {
        return TestStudio.request(resource, hour, hour + 1).replace("}", more.isEmpty() ? "}" : ", " + more + "}");
    }

    protected static String path(Person person) {
        return "/api/members/" + person.member().id();
    }

    protected static String issue(Person person, String fields) {
        return OWNER.post(path(person) + "/passes", "{" + fields + "}")
                .expect(201)
                .text("id");
    }

    protected static List<String> values(Client client, String path, String field) {
        return client.get(path).expect(200).json().findValuesAsText(field);
    }

    protected static List<String> balances(Person person) {
        return values(person.client(), path(person) + "/passes", "remaining");
    }

    protected static List<String> bookings(Person person, String field) {
        return values(person.client(), "/api/bookings", field);
    }
    /** Returns the kinds of queued emails, apart from welcomes and reminders. */
    protected static List<String> emails(Person person) {
        return STUDIO.column("""
                select kind from email_outbox
                where recipient = ? and kind not in ('member-welcome', 'booking-reminder') order by seq
                """, person.email());
    }

    protected static String classList(UUID resource, int hour) {
        return "/studio/bookings?resource=%s&from=%s&to=%s"
                .formatted(resource, TestStudio.at(hour), TestStudio.at(hour + 1));
    }

    protected static void edit(UUID resource, String fields) {
        OWNER.send("PATCH", "/api/resources/" + resource, "{" + fields + "}").expect(200);
    }

    protected static void mark(String booking, String attendance) {
        OWNER.send("PUT", "/api/bookings/" + booking + "/attendance", "{'attendance': '" + attendance + "'}")
                .expect(200);
    }

    /** Returns the plain text of the latest queued email of a kind. */
    protected static String email(Person person, String kind) {
        return QueuedEmails.of(STUDIO, person, kind).getLast().getPlainText();
    }

    protected static int reminders(Person person) {
        return QueuedEmails.of(STUDIO, person, "booking-reminder").size();
    }
}
