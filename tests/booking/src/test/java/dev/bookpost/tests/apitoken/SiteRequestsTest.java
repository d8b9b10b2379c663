package dev.bookpost.tests.apitoken;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a studio's own website sends with its API token, under the real rate limits. */
class SiteRequestsTest {

    @AutoClose
    private static final TestStudio STUDIO =
            new TestStudio("site_requests", Clock.fixed(TestStudio.NOW, ZoneOffset.UTC), 1, true);

    private static final Client SITE = STUDIO.apiToken(STUDIO.operator, "'role': 'operator'");
    private static final Person ANN = STUDIO.member("Ann");

    private final UUID room = STUDIO.resource("'capacity': 1, 'lengths': [30, 60], 'everyMinutes': 15");

    @Test
    void a_verified_member_books_seven_times() {
        String una = add(TestStudio.newEmail(), ", 'emailConfirmed': true").text("id");
        for (int hour = 30; hour < 37; hour++) {
            String body = TestStudio.request(room, hour, hour + 1)
                    .replace("}", ", 'memberAsked': true, 'memberId': '" + una + "'}");
            assertThat(SITE.post("/api/bookings", body).text("status")).isEqualTo("CONFIRMED");
        }
    }

    @Test
    void a_token_sends_five_invitations_to_a_mailbox_and_staff_can_send_more() {
        String email = TestStudio.newEmail();
        String invite = "/api/members/" + add(email, "").text("id") + "/invite";
        for (int sent = 1; sent <= 12; sent++) {
            SITE.post(invite, "").expect(sent < 5 ? 202 : 429);
        }
        add(email.replace("@", "+2@"), "").expect(201);
        add(email, "").expect(409);
        assertThat(STUDIO.column("select id from email_outbox where recipient = ?", email))
                .hasSize(5);
        STUDIO.operator.client().post(invite, "").expect(202);
    }

    @ParameterizedTest
    @CsvSource({
        "/api/members/ANN/passes, {'visits': 1}",
        "/api/members, {'name': 'Child'}",
        "/api/resources, {'name': 'Room'}"
    })
    void every_repeat_is_marked_even_if_it_overlaps_the_first_request(String path, String body)
            throws InterruptedException {
        List<Answer> answers = Eventually.atOnce(
                4,
                thread -> Client.send(
                        SITE.request(path.replace("ANN", ANN.member().id().toString()))
                                .header("Idempotency-Key", "order-1")
                                .POST(BodyPublishers.ofString(body.replace('\'', '"')))));
        assertThat(answers)
                .extracting(answer -> answer.expect(201).header("Idempotency-Replayed"))
                .containsExactlyInAnyOrder("", "true", "true", "true");
    }

    @ParameterizedTest
    @CsvSource({"W/\"0\", 200", "'W/\"7\", W/\"0\"', 200", "W/\"1\", 412"})
    void an_etag_that_a_proxy_has_weakened_still_names_its_revision(String etag, int status) {
        String path = "/api/bookings/" + ANN.book(room, 34, 35).text("id") + "/cancel";
        assertThat(Client.send(SITE.request(path).header("If-Match", etag).POST(BodyPublishers.noBody()))
                        .status())
                .isEqualTo(status);
    }

    @Test
    void the_timetable_lists_a_cancelled_class_on_request() {
        UUID yoga =
                STUDIO.resource("'capacity': 5, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '10:00-12:00'}");
        SITE.post("/api/resources/" + yoga + "/cancel", TestStudio.times(34, 35).replace("}", ", 'reason': 'Ill'}"))
                .expect(200);
        List<JsonNode> usual = lessons(yoga, "");
        List<JsonNode> all = lessons(yoga, "?includeCancelled=true");
        assertThat(all).hasSize(2);
        assertThat(all.get(0).toString()).contains("\"cancelled\":true", "\"bookable\":false");
        assertThat(usual).containsExactly(all.get(1)).noneMatch(lesson -> lesson.has("cancelled"));
        assertThat(SITE.get("/api/timetable?includeCancelled=all").expect(200).header("Bookpost-Ignored-Parameters"))
                .isEqualTo("includeCancelled");
    }

    @Test
    void a_booking_does_not_hide_the_times_to_which_it_can_move() {
        String id = ANN.book(room, 34, 35).text("id");
        String slots = "/api/resources/" + room + "/slots?from=2027-03-02T10:15:00Z&to=2027-03-02T10:16:00Z";
        String forBooking = slots + "&forBooking=" + id;
        assertThat(SITE.get(slots).json().path("items")).isEmpty();
        JsonNode times = ANN.client().get(forBooking).json().path("items");
        assertThat(times.findValuesAsText("end")).containsExactly("2027-03-02T11:15:00Z");
        assertThat(SITE.get(forBooking + "&minutes=30").json().findValuesAsText("end"))
                .containsExactly("2027-03-02T10:45:00Z");
        ANN.client()
                .post("/api/bookings/" + id + "/reschedule", times.get(0).toString())
                .expect(200);

        STUDIO.visitor.get(forBooking).expect(401);
        STUDIO.member("Bo").client().get(forBooking).expect(404);
        SITE.get(forBooking.replace(
                        room.toString(), STUDIO.resource("'capacity': 1").toString()))
                .expect(400);
        SITE.post("/api/bookings/" + id + "/cancel", "").expect(200);
        assertThat(SITE.get(forBooking).expect(200).json().path("items")).isEmpty();
    }

    @Test
    void a_damaged_token_is_not_called_an_expired_session() {
        for (String token : List.of("bp_unknown", "undefined", SITE.token() + "x")) {
            assertThat(new Client(SITE.url(), token)
                            .get("/api/bookings")
                            .expect(401)
                            .text("detail"))
                    .contains("API token", "Bearer bp_");
        }
        Client signedOut = STUDIO.member("Bo").client();
        signedOut.send("DELETE", "/api/sessions/current", "");
        assertThat(signedOut.get("/api/bookings").text("detail")).contains("Sessions expire");
    }

    @Test
    void a_time_without_a_zone_gets_an_example() {
        String time = "2027-03-02T10:00:00";
        assertThat(List.of(
                        SITE.post("/api/bookings", "{'start': '" + time + "'}"),
                        SITE.post("/api/series", "{'start': '" + time + "'}"),
                        SITE.post("/api/resources/" + room + "/cancel", "{'start': '" + time + "'}"),
                        STUDIO.operator.client().post("/api/tokens", "{'expiresAt': '" + time + "'}"),
                        SITE.get("/api/bookings?from=" + time),
                        SITE.get("/api/bookings/export?from=" + time),
                        SITE.get("/api/resources/" + room + "/availability?from=" + time),
                        SITE.get("/api/outbox?since=" + time)))
                .extracting(answer ->
                        answer.expect(400).json().at("/errors/0/message").asText())
                .allMatch(message -> message.contains("time zone, such as 2027-03-14T02:30:00Z"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"memberId", "resourceId", "status"})
    void an_empty_filter_of_the_export_is_ignored_and_named(String name) {
        String id = ANN.book(room, 34, 35).text("id");
        Answer export = SITE.get("/api/bookings/export?" + name + "=");
        assertThat(export.response().body()).contains(id);
        assertThat(export.header("Bookpost-Ignored-Parameters")).isEqualTo(name);
    }

    private static List<JsonNode> lessons(UUID resource, String query) {
        JsonNode items = STUDIO.visitor.get("/api/timetable" + query).json().path("items");
        return items.valueStream()
                .filter(lesson -> lesson.path("resourceId").asText().equals(resource.toString()))
                .toList();
    }

    private static Answer add(String email, String more) {
        return SITE.post("/api/members", "{'name': 'Una', 'email': '" + email + "'" + more + "}");
    }
}
