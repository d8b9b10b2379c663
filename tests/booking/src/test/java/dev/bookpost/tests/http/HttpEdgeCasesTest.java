package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.http.server.HttpServer;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.TestStudio;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpEdgeCasesTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("http_edges");

    private final Client operator = STUDIO.operator.client();

    @Test
    void broken_json_is_reported_with_its_position() {
        assertThat(operator.post("/api/resources", "{\n 'name' 'Room'}")
                        .expect(400)
                        .text("detail"))
                .contains("line 2, column 9");
        assertThat(operator.post("/api/resources", "{'name': 'Room'} {}")
                        .expect(400)
                        .text("detail"))
                .contains("line 1, column 18");
    }

    @Test
    void deep_nesting_is_refused_with_the_limit() {
        String body = "{'name': " + "[".repeat(999) + "]".repeat(999) + "}";
        assertThat(operator.post("/api/resources", body).expect(400).text("detail"))
                .contains("32 levels");
    }

    @Test
    void a_logo_with_huge_dimensions_is_refused_with_the_limit() throws IOException {
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(25_000, 1, BufferedImage.TYPE_BYTE_BINARY), "png", png);
        Refusal refusal = catchThrowableOfType(
                Refusal.class,
                () -> STUDIO.useCases
                        .branding()
                        .changeLook(STUDIO.operator.member(), "#000000", Map.of(), png.toByteArray(), studio -> {}));
        assertThat(new Texts(Locale.ENGLISH).fault(refusal.faults().get("logo")))
                .contains("4,096");
    }

    @ParameterizedTest
    @CsvSource({"42703, 500, internal-error", "57014, 503, unavailable"})
    void a_bug_is_told_apart_from_an_outage(String sqlState, int status, String problem) {
        STUDIO.db.execute("create function fail() returns trigger language plpgsql as 'begin raise sqlstate ''"
                + sqlState + "''; end'");
        STUDIO.db.execute("create trigger fail before insert on resource execute function fail()");
        try {
            Answer answer = operator.post("/api/resources", "{'name': 'Room'}").expect(status);
            assertThat(answer.problem()).isEqualTo(problem);
            assertThat(answer.text("detail")).doesNotContain("Nothing was changed", sqlState);
        } finally {
            STUDIO.db.execute("drop function fail cascade");
        }
    }

    @Test
    void cookies_under_a_path_prefix_do_not_collide_with_the_sites_own() {
        try (HttpServer server = STUDIO.serve("https://site.example/book")) {
            Client visitor = new Client("http://127.0.0.1:" + server.port(), null);
            List<String> cookies = visitor.sendForm("/sign-in", "password=long+enough&email=" + STUDIO.operator.email())
                    .expect(303)
                    .response()
                    .headers()
                    .allValues("Set-Cookie");
            assertThat(cookies)
                    .hasSize(2)
                    .allSatisfy(
                            cookie -> assertThat(cookie).startsWith("bookpost_").contains("Path=/book;"));
            String all =
                    "session=of-the-site; language=ko; " + cookies.getFirst().split(";", 2)[0];
            assertThat(Client.send(visitor.request("/account").header("Cookie", all))
                            .expect(200)
                            .response()
                            .body())
                    .contains("<html lang=\"en\"");
            new Client(visitor.url(), operator.token()).get("/account").expect(200); // signed in before the upgrade
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/openapi.yaml", "/assets/css/bookpost.css"})
    void compressed_responses_say_so_to_caches(String path) {
        var headers = Client.send(operator.request(path).header("Accept-Encoding", "gzip"))
                .response()
                .headers();
        assertThat(headers.allValues("Content-Encoding")).containsExactly("gzip");
        assertThat(headers.allValues("Vary")).contains("Accept-Encoding");
    }
}
