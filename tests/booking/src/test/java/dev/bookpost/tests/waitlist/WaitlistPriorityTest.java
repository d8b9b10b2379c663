package dev.bookpost.tests.waitlist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In each test, one seat is free and two people are waiting for it but have no pass yet. */
class WaitlistPriorityTest extends StudioFixture {
    private final String teacher = "'teacher': '" + UUID.randomUUID() + "'";
    private final UUID lesson = STUDIO.resource(teacher);
    private final Person other = STUDIO.member("Other");
    private final Person first = STUDIO.member("First");
    private final Person second = STUDIO.member("Second");

    @BeforeEach
    void freeTheSeat() {
        String booking = book(other, lesson, 40);
        join(first, lesson, 40).expect(201);
        join(second, lesson, 40).expect(201);
        change("{'requiresPass': true}");
        act(other, booking, "cancel").expect(200);
        issue(other, "'visits': 9");
    }

    @Test
    void no_way_of_booking_takes_the_seat_of_someone_who_became_eligible() {
        issue(first, "'visits': 1");

        assertThat(other.book(lesson, 40, 41).expect(409).problem()).isEqualTo("slot-taken");
        move(other, book(other, lesson, 41), 40).expect(409);
        other.book(STUDIO.resource(teacher), 40, 41).expect(409);
        Client.Answer series =
                other.client().post("/api/series", request(lesson, 40, "'weeks': 2, 'skipConflicts': true"));
        assertThat(series.expect(201).json().findValuesAsText("date")).containsExactly("2027-03-02");
        assertThat(join(other, lesson, 40).text("position")).isEqualTo("3");

        STUDIO.useCases.waitlists().review();
        assertThat(emails(first)).containsExactly("booking-confirmed");
    }

    @Test
    void only_the_first_in_line_can_book_directly_and_then_stops_waiting() {
        issue(first, "'visits': 1");
        issue(second, "'visits': 1");

        second.book(lesson, 40, 41).expect(409);
        book(first, lesson, 40);
        assertThat(values(second.client(), "/api/waitlist", "position")).containsExactly("1");
    }

    @Test
    void seats_that_no_eligible_person_needs_can_be_booked() {
        change("{'capacity': 2}");
        issue(second, "'visits': 1");

        book(other, lesson, 40);
        other.book(lesson, 40, 41).expect(409);
    }

    @Test
    void shortening_a_booking_needs_no_further_seat() {
        change("{'capacity': 2}");
        String booking = book(other, lesson, 40);
        issue(first, "'visits': 1");
        issue(second, "'visits': 1");

        Client.Answer shortened = OWNER.post(
                "/api/bookings/" + booking + "/reschedule",
                "{'start': '2027-03-02T16:00:00Z', 'end': '2027-03-02T16:30:00Z'}");

        assertThat(shortened.expect(200).text("end")).isEqualTo("2027-03-02T16:30:00Z");
    }

    @Test
    void the_booking_page_explains_a_reserved_seat_and_offers_the_waitlist() {
        issue(first, "'visits': 1");
        String page = "/resources/" + lesson + "/book?minutes=60&start=" + TestStudio.at(40);
        assertThat(other.submit(page, "note=")).contains("reserved for someone on the waitlist", "name=\"waitlist\"");

        other.submit(page, "note=", "waitlist=1");
        assertThat(values(other.client(), "/api/waitlist", "position")).containsExactly("3");
    }

    private void change(String fields) {
        OWNER.send("PATCH", "/api/resources/" + lesson, fields).expect(200);
    }
}
