package dev.bookpost.http.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.tests.http.LateUploads;
import dev.bookpost.tests.http.LogRecorder;
import io.javalin.Javalin;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class UploadsTest {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Javalin SERVER = Javalin.create(config -> {
                Jetty.configure(config);
                new Refusals(null).addTo(config.routes);
                config.routes.post("/api/form", ctx -> ctx.formParamMap());
            })
            .start("127.0.0.1", 0);

    @AfterAll
    static void stop() {
        SERVER.stop();
    }

    /** In turn: more than the server handles at once, too many bytes, too many fields, and too many parts' bytes. */
    @ParameterizedTest
    @CsvSource({"1050, x, 1, false", "60, x, 200000, false", "20, a&, 10000, false", "60, x, 200000, true"})
    void slow_uploads_are_dropped_and_other_requests_are_served(int count, String text, int times, boolean multipart)
            throws IOException {
        String type = multipart ? "multipart/form-data; boundary=a" : FORM;
        String body = multipart
                ? "--a\r\nContent-Disposition: form-data; name=\"a\"\r\n\r\n" + text.repeat(times) + "\r\n--a--"
                : text.repeat(times);
        try (LogRecorder log = new LogRecorder(Refusals.class.getName());
                LateUploads slow = new LateUploads(SERVER.port(), count, "/api/form", type, body)) {
            slow.awaitAnswer();
            try (LateUploads other = new LateUploads(SERVER.port(), 1, "/api/form", FORM, "a=b")) {
                assertThat(other.finish()).containsExactly(200);
            }
            assertThat(slow.finish()).contains(200, 503).isSubsetOf(200, 503, LateUploads.RESET);
            assertThat(log.events).isEmpty();
        }
        try (LateUploads later = new LateUploads(SERVER.port(), 5, "/api/form", type, body)) {
            assertThat(later.finish()).containsOnly(200);
        }
    }

    @Test
    void a_long_field_name_is_refused() {
        byte[] json = ("{\"" + "x".repeat(1000) + "\": 1}").getBytes(US_ASCII);
        assertThatThrownBy(() -> Json.read(json, Map.class)).isInstanceOf(Refusal.class);
    }
}
