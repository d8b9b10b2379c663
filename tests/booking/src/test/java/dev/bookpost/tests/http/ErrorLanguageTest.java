package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.StudioFixture;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ErrorLanguageTest extends StudioFixture {
    @Test
    void errors_follow_the_clients_language_and_keep_their_type() {
        UUID room = STUDIO.resource("'capacity': 1");
        book(STUDIO.member("Ann"), room, 34);

        assertTranslated(STUDIO.visitor.request("/api/bookings"));
        assertTranslated(OWNER.request("/api/bookings?limit=0"));
        assertTranslated(OWNER.request("/api/nowhere"));
        assertTranslated(post("/api/bookings", "{"));
        assertTranslated(post("/api/outbox/discard-queued", "{}"));
        assertTranslated(post("/api/series", request(room, 34, "'weeks': 1")));
    }

    private static HttpRequest.Builder post(String path, String body) {
        return OWNER.request(path).POST(BodyPublishers.ofString(body.replace('\'', '"')));
    }

    private static void assertTranslated(HttpRequest.Builder request) {
        Answer english = Client.send(request);
        Answer korean = Client.send(request.header("Accept-Language", "ko-KR, en;q=0.5"));

        assertThat(korean.text("type")).isEqualTo(english.text("type"));
        assertThat(english.text("detail")).doesNotContainPattern("[가-힣]");
        assertThat(korean.text("detail")).containsPattern("[가-힣]");
        assertThat(korean.json().findValuesAsText("message")).allMatch(text -> text.matches(".*[가-힣].*"));
    }
}
