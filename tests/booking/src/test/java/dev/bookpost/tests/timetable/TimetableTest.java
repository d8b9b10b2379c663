package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TimetableTest extends StudioFixture {
    private final String teacher = "Teacher " + UUID.randomUUID();
    private final UUID group = STUDIO.resource(
            "'capacity': 2, 'lengths': [60], 'hours': {'tue': '16:00-17:00'}, 'teacher': '" + teacher + "'");
    private final UUID lesson = STUDIO.resource("'teacher': '" + teacher.toUpperCase(Locale.ROOT) + "'");
    private final Person member = STUDIO.member("Student");

    private Client.Answer substitute(String name) {
        return OWNER.send(
                "PUT",
                "/api/resources/" + group + "/substitute",
                TestStudio.times(40, 41).replace("}", ", 'teacher': '" + name + "'}"));
    }

    @Test
    void an_empty_class_blocks_its_teacher_until_it_is_cancelled() {
        assertThat(member.book(lesson, 39, 41).problem()).isEqualTo("slot-taken");
        assertThat(values(OWNER, "/api/resources/" + lesson + "/slots", "start"))
                .contains("2027-03-02T15:00:00Z")
                .doesNotContain("2027-03-02T15:30:00Z");
        STUDIO.operator.submit(classList(group, 40), "reason=Holiday");
        book(member, lesson, 40);
    }

    @Test
    void a_substitute_is_blocked_for_one_date_and_frees_the_regular_teacher() {
        UUID other = STUDIO.resource("'teacher': 'Substitute'");
        book(member, group, 40);
        substitute("Substitute").expect(204);
        substitute("Substitute").expect(204);
        assertThat(emails(member)).containsExactly("booking-confirmed", "teacher-changed");
        member.book(other, 40, 41).expect(409);
        member.book(lesson, 40 + WEEK, 41 + WEEK).expect(409);
        String own = book(member, lesson, 40);
        substitute("").expect(409);
        assertThat(values(STUDIO.visitor, "/api/timetable", "teacher")).contains("Substitute");
        String url = OWNER.post("/api/feeds", "{'scope': 'TEACHER', 'teacher': 'Substitute'}")
                .text("url");
        assertThat(member.page(url.replace("https://studio.example", "")))
                .containsOnlyOnce("BEGIN:VEVENT")
                .contains("DTSTART:20270302T160000Z", "1/2")
                .doesNotContain(own);
    }

    @Test
    void a_room_goes_to_one_of_several_simultaneous_requests() throws InterruptedException {
        List<UUID> resources = Stream.generate(() -> STUDIO.resource("'room': 'Loft'"))
                .limit(4)
                .toList();
        List<Person> people =
                Stream.generate(() -> STUDIO.member("Rival")).limit(4).toList();
        assertThat(Eventually.atOnce(
                        4, n -> people.get(n).book(resources.get(n), 40, 41).status()))
                .containsExactlyInAnyOrder(201, 409, 409, 409);
    }

    @Test
    void pages_show_seats_full_classes_and_bookings_left_behind() {
        book(member, group, 40);
        assertThat(member.page("/resources/" + group)).contains("1 left");
        book(STUDIO.member("Last"), group, 40);
        assertThat(member.page("/resources/" + group)).contains("16:00<small>Full");
        assertThat(STUDIO.member("Late").page("/timetable")).contains("Full · Waitlist");
        OWNER.send("PATCH", "/api/resources/" + group, "{'hours': {'tue': '17:00-18:00'}}")
                .expect(200);
        assertThat(STUDIO.operator.page("/studio/resources/" + group)).contains("no longer fit this schedule: 2");
    }

    @Test
    void the_form_refuses_hours_that_fit_no_booking() {
        assertThat(STUDIO.operator.submit(
                        "/studio/resources/new", "names.en=Short", "hours.mon=18:00-18:50", "lengths=60"))
                .contains("too short for a 60-minute booking");
    }

    @Test
    void the_month_counts_seats_of_the_scheduled_classes() {
        book(member, group, 40);
        String missed = book(member, group, 40 + WEEK);
        act(member, book(member, group, 40 + 2 * WEEK), "cancel");
        STUDIO.db.execute("update booking set attendance = 'NO_SHOW' where id = ?::uuid", missed);
        assertThat(OWNER.get("/api/reports/2027-03").expect(200).json().path("resources"))
                .filteredOn(row -> row.path("resourceId").asText().equals(group.toString()))
                .extracting(row -> row.path("figures").toString().replace("\"", ""))
                .containsExactly("{bookings:2,occupancy:20,noShows:1,lateCancellations:0}");
    }

    @Test
    void a_queued_teacher_change_is_withdrawn_when_the_booking_is_moved_or_cancelled() {
        UUID duet = STUDIO.resource("'capacity': 2, 'teacher': 'Duet teacher'");
        Person moving = STUDIO.member("Moving");
        Person cancelling = STUDIO.member("Cancelling");
        String moved = book(moving, duet, 40);
        String cancelled = book(cancelling, duet, 40);
        STUDIO.operator.submit(classList(duet, 40), "action=substitute", "teacher=Duet substitute");
        assertThat(emails(moving)).contains("teacher-changed");

        move(moving, moved, 42).expect(200);
        act(cancelling, cancelled, "cancel").expect(200);
        assertThat(emails(moving)).containsExactly("booking-confirmed", "booking-changed");
        assertThat(emails(cancelling)).containsExactly("booking-confirmed", "booking-cancelled");
    }
}
