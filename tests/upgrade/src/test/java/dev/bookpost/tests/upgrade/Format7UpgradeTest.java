package dev.bookpost.tests.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.jdbc.TestService;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.simplejavamail.api.email.Email;

/** What version 0.7 added to the service's database. It migrated the database of 0.6, so the inherited tests apply too. */
@Tag("slow")
class Format7UpgradeTest extends Format6UpgradeTest {
    static final String PASSWORD = "correct-horse-9!";

    @Override
    ReleasedDatabase release() {
        return ReleasedDatabase.FORMAT_7;
    }

    @Test
    void a_walk_in_keeps_the_seat_of_a_no_show() throws IOException {
        JsonNode seat = release().expectations().path("seatGivenAway");
        String noShow = "/api/bookings/" + seat.path("noShow").asText();
        String walkIn = "/api/bookings/" + seat.path("walkIn").asText();

        try (TestService service = start(release().load())) {
            Client operator = service.operator();
            Client.Answer correction = operator.send("PUT", noShow + "/attendance", "{'attendance': 'PRESENT'}");

            assertThat(correction.problem()).isEqualTo("slot-taken");
            assertThat(operator.get(noShow).text("attendance")).isEqualTo("NO_SHOW");
            assertThat(operator.get(walkIn).text("status")).isEqualTo("CONFIRMED");
        }
    }

    @Test
    void a_newcomer_who_confirms_joins_the_waitlist_that_she_asked_for() throws IOException {
        Sql database = release().load();
        JsonNode request = release().expectations().path("waitlistRequest");
        String address = request.path("email").asText();
        String note = request.path("note").asText();

        try (TestService service = start(database)) {
            Client newcomer = service.signIn(address, PASSWORD);
            newcomer.post("/api/members/me/confirmation", "").expect(202);
            String newest = database.value(
                    "select id from email where recipient = '" + address + "' order by seq desc limit 1");
            String link =
                    awaitEmail(service, newest).getPlainText().replaceFirst("(?s).*(/confirm\\?token=[\\w-]+).*", "$1");
            Browser browser = new Browser(service.anonymous());

            String question = browser.open(link);
            assertThat(question).contains(note);
            String offer = Browser.valueOf("waitlist", question);
            assertThat(offer)
                    .contains(
                            request.path("resourceId").asText(),
                            request.path("start").asText(),
                            request.path("end").asText());
            assertThat(browser.send(link, "password=" + PASSWORD, "offered=1", "waitlist=" + offer, "note=" + note))
                    .contains("Number 1 in line");
        }
    }

    @Test
    void only_the_operator_without_a_language_gets_that_of_her_browser() throws IOException {
        Sql database = release().load();
        String withoutLanguage =
                release().expectations().path("withoutLanguage").asText();

        try (TestService service = start(database)) {
            for (String address : List.of(withoutLanguage, "op@example.test")) {
                Client.send(service.anonymous()
                                .request("/sign-in")
                                .header("Accept-Language", "ko")
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .POST(BodyPublishers.ofString("password=operator-Passw0rd!&email=" + address)))
                        .expect(303);
            }

            assertThat(database.column("select email from member where role = 'OPERATOR' and locale = 'ko'"))
                    .containsExactly(withoutLanguage);
        }
    }

    @Test
    void a_queued_promotion_is_sent_with_its_own_wording() throws IOException {
        try (TestService service = start(release().load())) {
            Email promotion = awaitEmail(
                    service, release().expectations().path("promotion").asText());

            assertThat(promotion.getSubject()).startsWith("You got a spot: ").endsWith("Rowing");
            assertThat(promotion.getPlainText()).contains("You were on the waitlist");
        }
    }

    static Email awaitEmail(TestService service, String id) {
        Supplier<Optional<Email>> received = () -> service.emails().stream()
                .map(Inbox.CaughtMail::mail)
                .filter(email -> email.getId().contains(id))
                .findFirst();
        Eventually.until(() -> received.get().isPresent());
        return received.get().orElseThrow();
    }
}
