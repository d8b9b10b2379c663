package dev.bookpost.tests.http;

import static dev.bookpost.tests.booking.TestStudio.at;
import static dev.bookpost.tests.booking.TestStudio.request;
import static dev.bookpost.tests.booking.TestStudio.times;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ApiDetailsTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("api_details");

    private final Client operator = STUDIO.operator.client();
    private final Person member = STUDIO.member("Kim");

    @Test
    void a_member_is_visible_to_staff_and_to_themselves() {
        String path = "/api/members/" + member.member().id();
        assertThat(operator.get(path).text("name")).isEqualTo("Kim");
        member.client().get(path).expect(200);
        STUDIO.member("Other").client().get(path).expect(404);
        assertThat(STUDIO.visitor.get(path).expect(401).header("WWW-Authenticate"))
                .startsWith("Bearer ");
        assertThat(operator.post(path, "").expect(405).header("Allow")).contains("GET", "DELETE");
    }

    @Test
    void the_confirmation_is_sent_again_only_while_it_is_needed() {
        String first = STUDIO.token(member.email());
        member.client().post("/api/members/me/confirmation", "").expect(202);
        assertThat(STUDIO.token(member.email())).isEqualTo(first);
        STUDIO.db.execute("update member set email_confirmed = false where email = ?", member.email());
        member.client().post("/api/members/me/confirmation", "").expect(202);
        assertThat(STUDIO.token(member.email())).isNotEqualTo(first);
    }

    @Test
    void availability_lists_the_taken_units() {
        UUID room = STUDIO.resource("'capacity': 2");
        member.book(room, 33, 34).expect(201);
        String path = "/api/resources/" + room + "/availability?from=" + at(24) + "&to=";
        assertThat(STUDIO.visitor.get(path + at(48)).json().toString().replace('"', '\''))
                .isEqualTo("{'capacity':2,'taken':[{'unit':1,'start':'%s','end':'%s'}]}", at(33), at(34));
        STUDIO.visitor.get(path + at(24 * 33)).expect(400);
        STUDIO.visitor.get(path).expect(400);
    }

    @Test
    void bookings_take_conditional_requests() {
        Answer booked = member.client()
                .post(
                        "/api/bookings",
                        request(STUDIO.resource("'capacity': 1"), 33, 34).replace("{", "{'note': 'Planning', "));
        assertThat(booked.text("note")).isEqualTo("Planning");
        String path = "/api/" + booked.header("Location");
        String tag = booked.header("ETag");
        Client.send(operator.request(path).header("If-None-Match", tag)).expect(200);
        Answer moved =
                post(path + "/reschedule", "If-Match", tag, times(35, 36)).expect(200);
        assertThat(post(path + "/cancel", "If-Match", tag, "{}").expect(412).problem())
                .isEqualTo("precondition-failed");
        post(path + "/cancel", "If-Match", moved.header("ETag"), "{}").expect(200);
    }

    @Test
    void repeated_requests_create_one_resource_and_one_booking() {
        String id = post("/api/resources", "Idempotency-Key", "a", "{'name': 'Hall'}")
                .expect(201)
                .text("id");
        assertThat(post("/api/resources", "Idempotency-Key", "a", "{'name': 'Hall'}")
                        .header("Location"))
                .isEqualTo("resources/" + id);
        post("/api/resources", "Idempotency-Key", "a", "{'name': 'Other'}").expect(409);
        String booking = request(UUID.fromString(id), 33, 34);
        assertThat(post("/api/bookings", "Idempotency-Key", "b", booking).header("Idempotency-Replayed"))
                .isEmpty();
        assertThat(post("/api/bookings", "Idempotency-Key", "b", booking).header("Idempotency-Replayed"))
                .isEqualTo("true");
    }

    @Test
    void dead_emails_are_discarded_with_old_reason_codes_and_a_limit() {
        STUDIO.db.execute(
                "update email_outbox set dead = true, reason = 'REFUSED' where recipient in (?, ?)",
                member.email(),
                STUDIO.member("Other").email());
        member.client().post("/api/outbox/discard", "{'all': true}").expect(403);
        operator.post("/api/outbox/discard", "{}").expect(400);
        assertThat(operator.post("/api/outbox/discard", "{'all': true, 'dryRun': true}")
                        .text("discarded"))
                .isEqualTo("2");
        assertThat(operator.post("/api/outbox/discard", "{'reasonCode': 'refused', 'limit': 1}")
                        .expect(200)
                        .text("discarded"))
                .isEqualTo("1");
        assertThat(STUDIO.column("select id from email_outbox where dead")).hasSize(1);
    }

    @Test
    void an_email_is_found_by_its_old_reference_and_shows_a_masked_payload() {
        String id = operator.get(
                        "/api/outbox?reference=member:" + member.member().id())
                .json()
                .at("/items/0/id")
                .asText();
        Answer email = operator.get("/api/outbox/" + id).expect(200);
        assertThat(email.text("attempts")).isEqualTo("0");
        assertThat(email.json().path("payload").toString())
                .contains("Hangang Studio")
                .doesNotContain(STUDIO.token(member.email()));
    }

    @Test
    void suppressions_are_listed_and_lifted() {
        STUDIO.db.execute("insert into email_suppression (recipient, reply) values (?, '550')", member.email());
        assertThat(operator.get("/api/suppressions").expect(200).json().findValuesAsText("suppressedAt"))
                .hasSize(1);
        operator.send("DELETE", "/api/suppressions/" + member.email(), "").expect(204);
        assertThat(operator.get("/api/suppressions").json().path("items")).isEmpty();
    }

    @Test
    void the_cors_and_metrics_settings_take_effect() {
        String origin = "https://app.example";
        try (Inbox inbox = new Inbox();
                Bookpost service = Program.start(TestDatabase.create("cors"), inbox, settings -> {
                    settings.corsOrigins = Set.of(origin);
                    settings.metrics = true;
                })) {
            Client visitor = new Client("http://127.0.0.1:" + service.httpPort(), null);
            String allowed = "Access-Control-Allow-Origin";
            Answer preflight = Client.send(visitor.request("/openapi.yaml")
                            .header("Origin", origin)
                            .header("Access-Control-Request-Method", "GET")
                            .method("OPTIONS", BodyPublishers.noBody()))
                    .expect(200);
            assertThat(preflight.header("Access-Control-Allow-Headers")).contains("Authorization");
            assertThat(Client.send(visitor.request("/api/studio").header("Origin", origin))
                            .header(allowed))
                    .isEqualTo(origin);
            assertThat(Client.send(visitor.request("/api/studio").header("Origin", "https://other.example"))
                            .header(allowed))
                    .isEmpty();
            assertThat(Client.send(visitor.request("/").header("Origin", origin))
                            .header(allowed))
                    .isEmpty();
            visitor.get("/metrics").expect(200);
        }
    }

    private Answer post(String path, String header, String value, String json) {
        return Client.send(
                operator.request(path).header(header, value).POST(BodyPublishers.ofString(json.replace('\'', '"'))));
    }

    @Test
    void queued_emails_have_their_own_route_which_needs_a_count_and_refuses_unknown_filters() {
        String path = "/api/outbox/discard-queued";
        String filter = "{'recipient': '" + member.email() + "'";
        String counted = filter + ", 'matched': 1, 'upTo': "
                + operator.post(path, filter + ", 'dryRun': true}").text("upTo");

        member.client().post(path, counted + "}").expect(403);
        for (String invalid :
                List.of("{'upTo': 1}", filter + "}", counted + ", 'knid': 'x'}", counted + ", 'since': ''}")) {
            operator.post(path, invalid).expect(400);
        }
        operator.post(path, counted.replace("'matched': 1, ", "") + "}").expect(400);
        assertThat(operator.post(path, counted.replace("'matched': 1", "'matched': 0") + "}")
                        .expect(409)
                        .text("detail"))
                .contains("Nothing was discarded");
        assertThat(operator.post(path, counted + "}").expect(200).text("discarded"))
                .isEqualTo("1");
    }
}
