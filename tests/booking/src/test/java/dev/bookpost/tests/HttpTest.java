package dev.bookpost.tests;

import static dev.bookpost.tests.Program.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client.Answer;
import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is refused before any use case sees it. */
class HttpTest {

    @Test
    void everything_that_is_wrong_is_said_at_once() {
        Answer answer = NOBODY.post("/api/members", "{'email': 'kim', 'locale': 'xx', 'timeZone': 'Moon'}");
        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.json().path("errors").findValuesAsText("field"))
                .containsExactly("email", "locale", "name", "password", "timeZone");
        assertThat(answer.response().headers().firstValue("Content-Type").orElseThrow())
                .startsWith("application/problem+json");

        Client member = Program.signUp(Program.newEmail());
        assertThat(member.post("/api/bookings", "{}").json().path("errors").findValuesAsText("field"))
                .containsExactly("end", "resourceId", "start");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "{'email':                                             | invalid-request   | ",
        "null                                                  | invalid-request   | ",
        "[]                                                    | invalid-request   | ",
        "{'email': {}}                                         | invalid-request   | email",
        "{'admin': true}                                       | invalid-request   | admin",
        "{'email': 'a@b.example', 'name': 'a\\u0000', 'password': 'long enough'} | invalid-request | name",
        "{'email': 'a@b.example', 'name': 'a\\ud83d', 'password': 'long enough'} | invalid-request | name"
    })
    void what_is_no_proper_request_is_refused(String body, String problem, String field) {
        Answer answer = NOBODY.post("/api/members", body);
        assertThat(answer.problem()).isEqualTo(problem);
        assertThat(answer.json().at("/errors/0/field").asText(null)).isEqualTo(field);
    }

    @Test
    void large_deep_and_foreign_bodies_are_refused() {
        assertThat(NOBODY.post("/api/members", "[".repeat(10_000)).problem()).isEqualTo("invalid-request");
        assertThat(NOBODY.post("/api/members", "'" + "a".repeat(1_000_000)).problem()).isEqualTo("payload-too-large");
        assertThat(NOBODY.sendForm("/api/members", "email=a").problem()).isEqualTo("unsupported-media-type");
        assertThat(sendPart("; name=\"password\"\r\n\r\n" + "a".repeat(300_000)).expect(400).response().body())
                .contains("Something is missing"); // and not what the page says of the token
        assertThat(sendPart(";".repeat(9_000) + "\r\n\r\na").expect(400).response().headers().firstValue("Connection"))
                .contains("close");
        assertThat(Client.send(NOBODY.request("/api/members")
                        .header("Content-Type", "application/json; charset=nonsense")
                        .POST(BodyPublishers.ofString("{")))
                .problem()).isEqualTo("invalid-request");
        assertThat(NOBODY.get("/api/sessions").problem()).isEqualTo("method-not-allowed");
        assertThat(NOBODY.get("/api/nothing").problem()).isEqualTo("not-found");
    }

    private static Answer sendPart(String part) {
        return Client.send(NOBODY.request("/confirm?token=a")
                .header("Content-Type", "multipart/form-data; boundary=a")
                .POST(BodyPublishers.ofString("--a\r\nContent-Disposition: form-data" + part + "\r\n--a--\r\n")));
    }
}
