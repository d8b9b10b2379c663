package dev.bookpost.tests.booking;

import static dev.bookpost.tests.booking.TestStudio.times;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The API says about a booking what its page says. */
class BookingJsonTest extends StudioFixture {
    private final String teacher = "Kim " + UUID.randomUUID();
    private final Person member = STUDIO.member("Ann");
    private final UUID group = STUDIO.resource(
            "'capacity': 2, 'lengths': [60], 'freeCancelHours': 2, 'hours': {'tue': '10:00-12:00'}, 'teacher': '"
                    + teacher + "'");
    private final String booking = book(member, group, 34);

    @Test
    void a_closed_day_calls_the_booking_off_until_it_is_reopened() {
        edit(group, "'closures': [{'from': '2027-03-02', 'to': '2027-03-02', 'reason': 'Flooded'}]");

        assertThat(json().path("calledOff")).hasToString("{\"cause\":\"CLOSED\",\"reason\":\"Flooded\"}");
        assertThat(json().path("status").asText()).isEqualTo("CONFIRMED");
        assertThat(member.page("/bookings/" + booking)).contains("Closed");

        edit(group, "'closures': []");
        assertThat(json().has("calledOff")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'hours': {'wed': '10:00-11:00'}", "'archived': true"})
    void a_dropped_session_calls_the_booking_off_until_it_is_cancelled(String change) {
        edit(group, change);

        assertThat(json().path("calledOff")).hasToString("{\"cause\":\"DROPPED\"}");
        assertThat(act(member, booking, "cancel").expect(200).json().has("calledOff"))
                .isFalse();
    }

    @Test
    void the_teacher_is_the_substitute_if_there_is_one() {
        assertThat(member.book(group, 35, 36).text("teacher")).isEqualTo(teacher);

        OWNER.send(
                        "PUT",
                        "/api/resources/" + group + "/substitute",
                        times(34, 35).replace("}", ", 'teacher': 'For " + teacher + "'}"))
                .expect(204);

        assertThat(bookings(member, "teacher")).containsExactly("For " + teacher, teacher);
    }

    @Test
    void a_new_booking_is_answered_as_it_is_read_later() {
        JsonNode answer = member.book(group, 35, 36).json();

        assertThat(member.client()
                        .get("/api/bookings/" + answer.path("id").asText())
                        .json())
                .isEqualTo(answer);
    }

    @Test
    void the_deadline_is_the_bookings_own() {
        edit(group, "'freeCancelHours': 12");
        assertThat(json().path("freeCancelUntil").asText())
                .isEqualTo(TestStudio.at(32).toString());

        assertThat(move(STUDIO.operator, booking, 35).text("freeCancelUntil"))
                .isEqualTo(TestStudio.at(35).toString());
    }

    @Test
    void a_list_covers_several_resources_including_archived_ones() {
        book(member, STUDIO.resource("'capacity': 1"), 40);
        edit(group, "'archived': true");

        assertThat(bookings(member, "cause")).containsExactly("DROPPED");
        assertThat(bookings(member, "freeCancelUntil")).hasSize(2);
    }

    @Test
    void an_earlier_tag_never_hides_a_change() {
        String soon = book(member, STUDIO.resource("'capacity': 1"), 11);
        String path = "/api/bookings/" + soon;
        String tag = OWNER.get(path).response().headers().firstValue("ETag").orElseThrow();
        mark(soon, "NO_SHOW");

        assertThat(Client.send(OWNER.request(path).header("If-None-Match", tag))
                        .expect(200)
                        .text("attendance"))
                .isEqualTo("NO_SHOW");
        assertThat(Client.send(OWNER.request(path + "/waive")
                                .header("If-None-Match", tag)
                                .header("If-Match", tag)
                                .POST(BodyPublishers.noBody()))
                        .expect(200)
                        .text("waived"))
                .isEqualTo("true");
    }

    /** Returns the booking, which must be the same alone and in the list. */
    private JsonNode json() {
        JsonNode alone =
                member.client().get("/api/bookings/" + booking).expect(200).json();
        assertThat(member.client().get("/api/bookings").json().at("/items/0")).isEqualTo(alone);
        return alone;
    }
}
