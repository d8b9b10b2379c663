package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The API can do what the front desk does on the pages. */
class DeskApiTest extends StudioFixture {
    private final UUID group = STUDIO.resource("'capacity': 2, 'lengths': [60], 'hours': {'tue': '16:00-17:00'}");
    private final String cancel = "/api/resources/" + group + "/cancel";
    private final String session = TestStudio.times(40, 41).replace("}", ", 'reason': 'The teacher is ill'}");
    private final Person member = STUDIO.member("Regular");

    @Test
    void cancelling_a_class_cancels_its_bookings_once_and_closes_it() {
        book(member, group, 40);

        assertThat(OWNER.post(cancel, session).expect(200).text("cancelled")).isEqualTo("1");
        assertThat(OWNER.post(cancel, session).expect(200).text("cancelled")).isEqualTo("0");
        assertThat(email(member, "booking-cancelled")).contains("The teacher is ill");
        assertThat(member.book(group, 40, 41).problem()).isEqualTo("outside-hours");
    }

    @ParameterizedTest
    @CsvSource({
        "The teacher is ill, '', reason",
        "T17:00, T16:00, end",
        "2027-03-02T17, +999999999-03-02T17, end",
        "2027-03-02T16:00:00Z, soon, start"
    })
    void a_bad_request_names_its_field_and_cancels_nothing(String good, String bad, String field) {
        assertThat(OWNER.post(cancel, session.replace(good, bad))
                        .expect(400)
                        .json()
                        .findValuesAsText("field"))
                .containsExactly(field);
        book(member, group, 40);
    }

    @Test
    void the_call_list_names_who_was_not_reached_until_they_are_marked_as_told() {
        String child = OWNER.post("/api/members", "{'name': 'Child', 'phone': '010-0000-0001'}")
                .text("id");
        String booking = OWNER.post("/api/bookings", request(group, 40, "'memberId': '" + child + "'"))
                .text("id");
        book(member, group, 40);
        OWNER.post(cancel, session).expect(200);

        JsonNode items = calls();
        assertThat(items).hasSize(1);
        assertThat(items.get(0).toString()).contains(child, "010-0000-0001", "CANCELLED", booking);
        tell(items.get(0));
        assertThat(calls()).isEmpty();
    }

    @Test
    void news_that_has_no_email_yet_can_be_marked_as_told() {
        UUID today = STUDIO.resource("'capacity': 1");
        book(member, today, 16);
        edit(today, "'closures': [{'from': '2027-03-01', 'to': '2027-03-01'}]");
        String list = "/api/calls?resourceId=" + today;

        JsonNode call = OWNER.get(list).expect(200).json().at("/items/0");
        assertThat(call.toString()).contains("CALLED_OFF", "NOT_WRITTEN");
        tell(call);
        assertThat(OWNER.get(list).json().path("items")).isEmpty();
    }

    private JsonNode calls() {
        return OWNER.get("/api/calls?resourceId=" + group).expect(200).json().path("items");
    }

    private static void tell(JsonNode call) {
        OWNER.post(
                        "/api/calls/" + call.at("/member/id").asText() + "/told",
                        "{'entries': " + call.path("entries") + "}")
                .expect(204);
    }

    @Test
    void viewers_only_read_and_members_do_neither() {
        Client viewer = STUDIO.person("Viewer", Role.VIEWER).client();
        String told = "/api/calls/" + member.member().id() + "/told";

        viewer.get("/api/calls").expect(200);
        member.client().get("/api/calls").expect(403);
        for (Client client : new Client[] {viewer, member.client()}) {
            client.post(cancel, session).expect(403);
            client.post(told, "{'entries': ['1']}").expect(403);
        }
        OWNER.post(told, "{'entries': ['first']}").expect(400);
        OWNER.post(told, "{}").expect(400);
    }

    @Test
    void members_change_and_read_their_own_phone_number() {
        Client client = member.client();
        client.send("PATCH", "/api/members/me", "{'phone': '010-0000-0002'}").expect(200);
        client.send("PATCH", "/api/members/me", "{'name': 'Renamed'}").expect(200);

        assertThat(client.get("/api/members/me").text("phone")).isEqualTo("010-0000-0002");
        assertThat(client.send("PATCH", "/api/members/me", "{'phone': ''}").text("phone"))
                .isEmpty();
    }

    @Test
    void a_listed_slot_can_be_sent_back_to_reschedule() {
        String booking = book(member, group, 40 + WEEK);
        JsonNode slot = OWNER.get("/api/resources/" + group + "/slots").json().at("/items/0");

        assertThat(member.client()
                        .post("/api/bookings/" + booking + "/reschedule", slot.toString())
                        .expect(200)
                        .text("start"))
                .isEqualTo(TestStudio.at(40).toString());
    }
}
