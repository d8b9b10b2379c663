package dev.bookpost.tests;

import static dev.bookpost.tests.Program.NOBODY;
import static dev.bookpost.tests.Program.at;
import static dev.bookpost.tests.Program.booking;
import static dev.bookpost.tests.Program.slot;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.tests.Client.Answer;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the studio offers, and when it is free: from outside. */
class StudioApiTest {

    private static final Client OPERATOR = Program.staff("studio-operator@mail.example", "OPERATOR");
    private static final Client VIEWER = Program.staff("studio-viewer@mail.example", "VIEWER");
    private static final Client MEMBER = Program.signUp("studio-member@mail.example");
    private static final LocalDate MONDAY = LocalDate.ofInstant(at(7), ZoneId.of("Asia/Seoul"));

    @Test
    void a_new_resource_is_always_open_and_has_one_place() {
        Answer room = add("{'name': ' Room  1 '}");
        assertThat(room.text("name")).isEqualTo("Room 1");
        assertThat(room.text("timeZone")).isEqualTo("Asia/Seoul");
        assertThat(room.text("approval")).isEqualTo("automatic");
        assertThat(room.json().path("capacity").asInt()).isEqualTo(1);
        assertThat(room.json().has("hours")).isFalse();
        assertThat(NOBODY.get(path(room)).json()).isEqualTo(room.json());
    }

    @Test
    void a_change_leaves_other_fields_alone_and_null_gives_a_default_back() {
        Answer room = add("""
                {'names': {'en': 'Room', 'ko': '방'}, 'section': {'en': 'Rooms'}, 'locations': {'ko': '2층'},
                 'descriptions': {'en': 'Warm.\\nQuiet.'}, 'timeZone': 'Europe/Berlin', 'capacity': 3,
                 'approval': 'manual', 'holdTime': 'PT15M', 'reminderLead': 'PT0S',
                 'hours': {'mon': '07:00-13:00, 14:00-22:00', 'sat': '22:00-02:00'},
                 'closures': [{'from': '2027-05-01', 'to': '2027-05-03', 'reason': 'Holiday'},
                              {'from': '2027-06-01T14:00', 'to': '2027-06-01T16:30'}],
                 'lengths': [80, 50], 'everyMinutes': 30, 'breakMinutes': 10, 'noticeHours': 2, 'horizonDays': 60,
                 'freeCancelHours': 24, 'maxPerMember': 2}
                """);
        assertThat(room.json().at("/closures/0/to").asText()).isEqualTo("2027-05-03");
        assertThat(room.json().at("/descriptions/en").asText()).isEqualTo("Warm.\nQuiet.");
        assertThat(OPERATOR.send("PATCH", path(room), "{}").json()).isEqualTo(room.json());
        assertThat(OPERATOR.send("PATCH", path(room), room.json().toString()).json()).isEqualTo(room.json());

        ObjectNode changed = room.json().deepCopy();
        changed.put("capacity", 5).put("approval", "automatic").put("holdTime", "PT24H").remove("hours");
        String change = "{'capacity': 5, 'approval': null, 'holdTime': null, 'hours': null}";
        assertThat(OPERATOR.send("PATCH", path(room), change).json()).isEqualTo(changed);
        assertThat(NOBODY.get(path(room)).json()).isEqualTo(changed);
    }

    @Test
    void reminders_follow_a_resource_that_moves_and_a_member_who_takes_another_name() {
        Answer room = add("{'name': 'Hall', 'locations': {'en': 'Old street 1'}}");
        Client member = Program.signUp(Program.newEmail());
        String booking = member.post("/api/bookings", Program.booking(room.text("id"), Program.slot(9))).expect(201).text("id");
        OPERATOR.send("PATCH", path(room), "{'locations': {'en': 'New street 2'}}").expect(200);
        member.send("PATCH", "/api/members/me", "{'timeZone': 'Europe/Berlin'}").expect(200);
        assertThat((String) Program.DB.fetchValue("""
                select payload::text from email_outbox where kind = 'booking-reminder' and reference = ?::uuid""", booking))
                .contains("New street 2", "Europe/Berlin").doesNotContain("Old street");

        String queued = "select count(*) from email_outbox where reference = ?::uuid";
        Eventually.until(() -> Program.DB.fetchValue(queued, booking).equals(1L)); // the confirmation has been sent
        OPERATOR.post("/api/outbox/pause", "").expect(200); // as if the relay were away
        Program.DB.execute("update email_outbox set due_at = now(), next_attempt_at = now() where reference = ?::uuid", booking);
        OPERATOR.send("PATCH", path(room), "{'reminderLead': 'PT500H', 'locations': {'en': 'Third street 3'}}").expect(200);
        assertThat(Program.DB.fetchValue(queued, booking)).isEqualTo(1L);
        OPERATOR.post("/api/outbox/resume", "").expect(200);
    }

    @Test
    void a_resource_without_any_hours_is_never_open_and_one_that_names_none_always() {
        Answer closed = add("{'name': 'Cellar', 'hours': {}}");
        assertThat(NOBODY.get(path(closed) + "/slots").json().path("items")).isEmpty();
        Answer open = OPERATOR.send("PATCH", path(closed), "{'hours': null}");
        assertThat(NOBODY.get(path(open) + "/slots").json().path("items")).hasSizeGreaterThan(100);
    }

    @Test
    void a_name_is_written_and_read_in_the_language_of_the_request() {
        String room = path(add("{'name': 'Quiet room'}"));
        Client.send(OPERATOR.request(room)
                .header("Accept-Language", "ko-KR,ko;q=0.9,en;q=0.5")
                .method("PATCH", BodyPublishers.ofString("{\"name\": \"조용한 방\"}")));
        assertThat(nameFor("ko", room)).isEqualTo("조용한 방");
        assertThat(nameFor("de, x;;q=", room)).isEqualTo("Quiet room");
        assertThat(NOBODY.get(room).text("name")).isEqualTo("Quiet room");
    }

    private static String nameFor(String languages, String room) {
        return Client.send(NOBODY.request(room).header("Accept-Language", languages)).text("name");
    }

    @Test
    void everything_that_is_wrong_with_a_resource_is_said_at_once() {
        Answer answer = OPERATOR.post("/api/resources", """
                {'section': {'xx': 'Rooms'}, 'locations': {'en': '%s'}, 'timeZone': 'Moon', 'capacity': 0,
                 'approval': 'maybe', 'holdTime': '15 minutes', 'reminderLead': 'P400D',
                 'hours': {'mon': '17:00-09:00', 'tue': '09:00-17:00', 'holidays': '09:00-12:00'},
                 'closures': [{'from': '2027-05-03', 'to': '2027-05-01'}], 'lengths': [50, 0], 'everyMinutes': 1,
                 'breakMinutes': -1, 'horizonDays': 1000000}
                """.formatted("a".repeat(2_001)));
        assertThat(answer.problem()).isEqualTo("invalid-request");
        assertThat(answer.json().path("errors").findValuesAsText("field")).containsExactly(
                "approval", "breakMinutes", "capacity", "closures", "everyMinutes", "holdTime", "horizonDays",
                "hours.holidays", "hours.mon", "lengths", "locations", "name", "reminderLead", "section", "timeZone");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "{'name': 'a', 'colour': 'red'}             | colour",
        "{'name': 'a', 'capacity': 1.5}             | capacity",
        "{'name': 'a', 'lengths': ['short']}        | lengths.0",
        "{'name': 'a', 'hours': {'mon': []}}        | hours.mon",
        "{'name': 'a', 'closures': [{'until': ''}]} | closures.0.until"
    })
    void what_is_no_field_or_of_another_type_is_named(String resource, String field) {
        Answer answer = OPERATOR.post("/api/resources", resource);
        assertThat(answer.problem()).isEqualTo("invalid-request");
        assertThat(answer.json().at("/errors/0/field").asText()).isEqualTo(field);
    }

    @Test
    void only_operators_change_what_everybody_reads() {
        String room = path(add("{'name': 'Room'}"));
        for (Client reader : List.of(MEMBER, VIEWER)) {
            assertThat(List.of(
                            reader.post("/api/resources", "{'name': 'Room'}"), reader.send("PATCH", room, "{'capacity': 2}"),
                            reader.send("DELETE", room, ""), reader.send("PATCH", "/api/studio", "{'phone': '1'}")))
                    .allSatisfy(answer -> assertThat(answer.problem()).isEqualTo("forbidden"));
            assertThat(reader.get(room).status()).isEqualTo(200);
        }
        assertThat(NOBODY.send("PATCH", room, "{}").problem()).isEqualTo("unauthenticated");
        assertThat(OPERATOR.send("PATCH", "/api/resources/" + new UUID(0, 0), "{}").problem()).isEqualTo("not-found");
    }

    @Test
    void the_list_goes_on_where_its_last_part_ended() {
        add("{'name': 'Last but one'}");
        add("{'name': 'Last'}");
        List<String> all = names("/api/resources?limit=200");
        assertThat(all).endsWith("Last but one", "Last");

        List<String> parts = new ArrayList<>();
        String next = "";
        while (next != null) {
            Answer part = NOBODY.get("/api/resources?limit=2" + next);
            parts.addAll(part.json().path("items").findValuesAsText("name"));
            next = part.text("next") == null ? null : "&cursor=" + part.text("next");
        }
        assertThat(parts).isEqualTo(all);
        assertThat(NOBODY.get("/api/resources?cursor=nonsense").json().at("/errors/0/field").asText())
                .isEqualTo("cursor");
    }

    private static List<String> names(String path) {
        return VIEWER.get(path).json().path("items").findValuesAsText("name");
    }

    @Test
    void what_is_free_is_told_with_its_places() {
        Answer course = add("""
                {'name': 'Course', 'capacity': 2, 'hours': {'mon': '07:00-10:00'},
                 'lengths': [80, 50], 'everyMinutes': 60}
                """);
        MEMBER.post("/api/bookings", booking(course.text("id"), slot(7))).expect(201);
        MEMBER.post("/api/bookings", booking(course.text("id"), slot(8))).expect(201); // of the same place
        String monday = "?from=" + MONDAY + "&to=" + MONDAY;
        assertThat(slots(course, monday)).containsExactly(at(7) + " 1", at(8) + " 1", at(9) + " 2");
        assertThat(slots(course, monday + "&minutes=80")).containsExactly(at(7) + " 1", at(8) + " 1");
        assertThat(slots(course, "?from=" + at(8) + "&to=" + at(9))).containsExactly(at(8) + " 1");
        assertThat(slots(course, monday + "&minutes=30")).isEmpty();
        assertThat(slots(add("{'name': 'Always open'}"), "")).hasSizeBetween(7 * 48 - 1, 7 * 48);
    }

    /** Each as its start and its free places. */
    private static List<String> slots(Answer resource, String query) {
        List<String> slots = new ArrayList<>();
        for (JsonNode slot : NOBODY.get(path(resource) + "/slots" + query).expect(200).json().path("items")) {
            slots.add(slot.path("start").asText() + " " + slot.path("free").asText());
        }
        return slots;
    }

    @ParameterizedTest
    @CsvSource({
        "from=today, from", "to=2027-13-01, to", "from=2027-03-02&to=2027-03-01T00:00:00Z, to",
        "from=2027-01-01&to=2027-03-05, to", "minutes=0, minutes", "minutes=50000, minutes", "minutes=long, minutes",
        "from=%2B1000000000-12-31T00:00:00Z, from", "from=%2B999999999-12-31, from"
    })
    void times_that_cannot_be_asked_for_are_named(String query, String field) {
        Answer answer = NOBODY.get(path(add("{'name': 'Room'}")) + "/slots?" + query);
        assertThat(answer.problem()).isEqualTo("invalid-request");
        assertThat(answer.json().path("errors").findValuesAsText("field")).containsExactly(field);
    }

    @Test
    void the_closures_of_the_studio_hold_for_every_resource() {
        Answer room = add("{'name': 'Room'}");
        Answer studio = OPERATOR.send("PATCH", "/api/studio", """
                {'closures': [{'from': '%s', 'to': '%s'}]}
                """.formatted(MONDAY, MONDAY));
        try {
            assertThat(slots(room, "?from=" + MONDAY + "&to=" + MONDAY)).isEmpty();
            assertThat(NOBODY.get(path(room)).json()).isEqualTo(room.json());
            assertThat(NOBODY.get("/api/studio").json()).isEqualTo(studio.json());
            assertThat(studio.json().at("/names/ko").asText()).isEqualTo("한강 스튜디오");
        } finally {
            OPERATOR.send("PATCH", "/api/studio", "{'closures': null}").expect(200);
        }
        assertThat(OPERATOR.send("PATCH", "/api/studio", "{'names': {}, 'privacyUrl': 'javascript:alert(1)'}").json()
                .path("errors").findValuesAsText("field")).containsExactly("name", "privacyUrl");
    }

    @Test
    void an_archived_resource_keeps_what_is_booked_and_takes_nothing_new() {
        Answer room = add("{'name': 'Old room'}");
        String booking = "/api/bookings/"
                + MEMBER.post("/api/bookings", booking(room.text("id"), slot(7))).expect(201).text("id");
        OPERATOR.send("DELETE", path(room), "").expect(204);
        OPERATOR.send("DELETE", path(room), "").expect(204);

        assertThat(names("/api/resources?limit=200")).doesNotContain("Old room");
        assertThat(names("/api/resources?limit=200&archived=true")).contains("Old room");
        assertThat(MEMBER.get("/api/resources?archived=true").problem()).isEqualTo("forbidden");
        assertThat(slots(room, "")).isEmpty();
        assertThat(MEMBER.post("/api/bookings", booking(room.text("id"), slot(8))).problem()).isEqualTo("wrong-state");
        assertThat(MEMBER.post(booking + "/reschedule", slot(8)).problem()).isEqualTo("wrong-state");
        assertThat(MEMBER.get(booking).text("status")).isEqualTo("CONFIRMED");
        assertThat(MEMBER.post(booking + "/cancel", "").text("status")).isEqualTo("CANCELLED");

        OPERATOR.send("PATCH", path(room), "{'archived': false}").expect(200);
        MEMBER.post("/api/bookings", booking(room.text("id"), slot(8))).expect(201);
    }

    @Test
    void a_smaller_capacity_leaves_what_is_booked_and_counts_it() {
        Answer room = add("{'name': 'Room', 'capacity': 2}");
        String request = booking(room.text("id"), slot(7));
        String first = MEMBER.post("/api/bookings", request).expect(201).text("id");
        String second = MEMBER.post("/api/bookings", request).expect(201).text("id");
        OPERATOR.send("PATCH", path(room), "{'capacity': 1}").expect(200);

        MEMBER.post("/api/bookings/" + first + "/cancel", "").expect(200);
        assertThat(MEMBER.post("/api/bookings", request).problem()).isEqualTo("slot-taken");
        MEMBER.post("/api/bookings/" + second + "/cancel", "").expect(200);
        MEMBER.post("/api/bookings", request).expect(201);
    }

    @Test
    void a_longer_break_does_not_run_into_what_is_booked() {
        Answer room = add("{'name': 'Room', 'approval': 'manual'}");
        Answer first = MEMBER.post("/api/bookings", booking(room.text("id"), slot(7))).expect(201);
        String next = "{'start': '%s', 'end': '%s'}".formatted(first.text("end"), at(8));
        MEMBER.post("/api/bookings", booking(room.text("id"), next)).expect(201);
        OPERATOR.send("PATCH", path(room), "{'breakMinutes': 10}").expect(200);
        OPERATOR.post("/api/bookings/" + first.text("id") + "/approve", "").expect(200);
    }

    private static Answer add(String resource) {
        return OPERATOR.post("/api/resources", resource).expect(201);
    }

    private static String path(Answer resource) {
        return "/api/resources/" + resource.text("id");
    }
}
