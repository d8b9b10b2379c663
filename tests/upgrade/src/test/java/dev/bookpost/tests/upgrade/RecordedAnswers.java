package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.bookpost.tests.Client;
import org.jspecify.annotations.NullMarked;

/** Compares the API's responses with those that a released version gave for the same data. */
@NullMarked
final class RecordedAnswers {

    private static final String ID = "[0-9a-f-]{36}";

    /** The recorded path of the list that is at {@code /api/suppressions}. */
    private static final String SUPPRESSIONS = "/api/outbox/suppressions";

    private RecordedAnswers() {}

    /** Takes an object that has the recorded response for each path. */
    static void assertSameAnswers(Client operator, JsonNode answers) {
        assertThat(answers).isNotEmpty();
        answers.forEachEntry((path, answer) -> {
            JsonNode actual = operator.get(path.equals(SUPPRESSIONS) ? "/api/suppressions" : path)
                    .expect(200)
                    .json();
            assertContains(path, actual, withoutRemovedFields(path, answer));
        });
    }

    /** Leaves out the four fields that the API does not have. A field of the same name in any other place is still compared. */
    private static JsonNode withoutRemovedFields(String path, JsonNode recorded) {
        JsonNode answer = recorded.deepCopy();
        if (path.matches("/api/bookings/" + ID)) {
            ((ObjectNode) answer).remove("title");
            ((ObjectNode) answer).remove("unit");
        } else if (path.matches("/api/outbox/" + ID)) {
            ((ObjectNode) answer).remove("attemptCount");
        } else if (path.equals(SUPPRESSIONS)) {
            answer.path("items").forEach(suppression -> ((ObjectNode) suppression).remove("since"));
        }
        return answer;
    }

    /** Objects may have gained fields. */
    static void assertContains(String place, JsonNode actual, JsonNode expected) {
        assertThat(actual.getNodeType()).as(place).isEqualTo(expected.getNodeType());
        if (expected.isObject()) {
            expected.forEachEntry((name, value) -> assertContains(place + " " + name, actual.path(name), value));
        } else if (expected.isArray()) {
            assertThat(actual).as(place).hasSameSizeAs(expected);
            for (int i = 0; i < expected.size(); i++) {
                assertContains(place + " " + i, actual.get(i), expected.get(i));
            }
        } else {
            assertThat((Object) actual).as(place).isEqualTo(expected);
        }
    }
}
