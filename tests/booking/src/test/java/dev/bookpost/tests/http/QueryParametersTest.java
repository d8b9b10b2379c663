package dev.bookpost.tests.http;

import static dev.bookpost.tests.booking.TestStudio.times;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No condition in a query is silently ignored. */
class QueryParametersTest extends StudioFixture {
    private static final String CANCELLATION = times(34, 35).replace("}", ", 'reason': 'Ill'}");

    private final Person member = STUDIO.member("Ann");
    private final UUID room = STUDIO.resource("'capacity': 1");
    private final String booking = book(member, room, 34);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dryRun=true",
                "dry_run=1",
                "DRY-RUN=yes",
                "dryrun",
                "dryRun=false&dryRun=True",
                "memberId=x",
                "member_id=x"
            })
    void a_condition_that_would_not_be_applied_changes_nothing(String query) {
        Answer answer = OWNER.post("/api/resources/" + room + "/cancel?" + query, CANCELLATION)
                .expect(400);

        assertThat(answer.json().at("/errors/0/field").asText()).isEqualTo(query.split("=")[0]);
        assertThat(bookings(member, "status")).containsExactly("CONFIRMED");
    }

    @Test
    void every_kind_of_write_refuses_a_dry_run_that_it_does_not_have() {
        act(member, booking, "cancel?dryRun=true").expect(400);
        OWNER.send("DELETE", path(member) + "?dryRun=true", "").expect(400);
        OWNER.send("PATCH", "/api/resources/" + room + "?dryRun=true", "{'archived': true}")
                .expect(400);

        assertThat(bookings(member, "status")).containsExactly("CONFIRMED");
    }

    @ParameterizedTest
    @CsvSource({"dry_run=true,400", "dryRun=false&dryRun=true,400", "dryRun=true&dry_run=true,200", "dryRun,200"})
    void no_spelling_of_a_dry_run_imports(String query, int status) {
        String email = TestStudio.newEmail();

        Client.send(OWNER.request("/api/members/import?" + query)
                        .POST(BodyPublishers.ofString("name,email\nBo," + email)))
                .expect(status);

        assertThat(STUDIO.column("select id from member where email = ?", email))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"requeue", "discard"})
    void a_bulk_action_accepts_a_condition_only_if_its_body_applies_it(String action) {
        String path = "/api/outbox/" + action;

        OWNER.post(path + "?kind=none", "{'all': true}").expect(400);
        OWNER.post(path + "?recipient=a@mail.example", "{'kind': 'none'}").expect(400);
        OWNER.post(path + "?dryRun=true", "{'kind': 'none'}").expect(400);
        assertThat(ignored(OWNER.post(path + "?kind=none", "{'kind': 'none'}"))).isEqualTo("kind");
        assertThat(ignored(OWNER.post(path + "?dryRun=true", "{'all': true, 'dryRun': true}")))
                .isEqualTo("dryRun");
    }

    @Test
    void other_parameters_are_accepted_and_named() {
        assertThat(ignored(OWNER.get("/api/bookings?limit=1&status=PENDING"))).isNull();
        assertThat(ignored(OWNER.get("/api/bookings?_=123&dryRun=true&limit=1")))
                .isEqualTo("_, dryRun");
        assertThat(ignored(OWNER.get("/api/bookings?status=PENDING&status=FAILED")))
                .isEqualTo("status");
        assertThat(ignored(OWNER.get("/api/studio?a%0D%0Ab=1"))).isEqualTo("a%0D%0Ab");
        assertThat(ignored(OWNER.get("/api/studio?" + "!".repeat(4_000)))).hasSizeLessThan(100);
        assertThat(ignored(OWNER.post("/api/resources/" + room + "/cancel?_=1&dryRun=false", CANCELLATION)))
                .isEqualTo("_, dryRun");
    }

    private static String ignored(Answer answer) {
        return answer.expect(200)
                .response()
                .headers()
                .firstValue("Bookpost-Ignored-Parameters")
                .orElse(null);
    }
}
