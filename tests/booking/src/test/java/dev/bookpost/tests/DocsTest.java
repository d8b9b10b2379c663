package dev.bookpost.tests;

import static dev.bookpost.tests.OpenApi.FILE;
import static dev.bookpost.tests.Program.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.refusal.Refusal.Code;
import io.javalin.Javalin;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The description of the API. That it tells the truth is checked by {@link OpenApi}, in all other tests. */
class DocsTest {

    /** The service moves the dates of its examples to next week. */
    private static final String DATE = "\\d{4}-\\d\\d-\\d\\d";

    @Test
    void the_service_serves_the_description_that_the_tests_check() {
        assertThat(served().replaceAll(DATE, "")).isEqualTo(OpenApi.TEXT.replaceAll(DATE, ""));
    }

    @Test
    void every_route_is_described_and_every_operation_has_a_route() {
        Javalin running = (Javalin) assertThat(Program.BOOKPOST).extracting("http.javalin").actual();
        List<String> routes = running.unsafe.internalRouter.allHttpHandlers().stream()
                .map(route -> route.endpoint.method.name().toLowerCase() + " " + route.endpoint.path)
                .filter(route -> route.contains(" /api/") || route.contains(" /webhooks/"))
                .toList();
        List<String> operations = FILE.path("paths").properties().stream()
                .flatMap(path -> path.getValue().properties().stream()
                        .filter(field -> field.getValue().has("responses"))
                        .map(operation -> operation.getKey() + " " + path.getKey()))
                .toList();
        assertThat(operations).containsExactlyInAnyOrderElementsOf(routes);
    }

    @Test
    void every_code_of_a_problem_is_named() {
        String codes = FILE.at("/components/schemas/Problem/properties/type/description").asText();
        assertThat(Arrays.stream(Code.values()).map(Code::text)).allMatch(codes::contains);
    }

    @Test
    void the_examples_lead_a_newcomer_to_a_booking() {
        NOBODY.post("/api/members", example("members")).expect(201);
        String token = NOBODY.post("/api/sessions", example("sessions")).expect(201).text("token");
        new Client(NOBODY.url(), token).post("/api/bookings", example("bookings")).expect(201);
    }

    private static String example(String path) {
        return OpenApi.read(served())
                .at("/paths/~1api~1" + path + "/post/requestBody/content/application~1json/example").toString();
    }

    private static String served() {
        return NOBODY.get("/openapi.yaml").expect(200).response().body();
    }

    @Test
    void the_page_loads_what_is_here() {
        String page = NOBODY.get("/docs").expect(200).response().body();
        assertThat(Pattern.compile("(?:src|href)=\"(/[^\"]+)\"").matcher(page).results()).hasSize(5)
                .allSatisfy(link -> NOBODY.get(link.group(1)).expect(200));
    }
}
