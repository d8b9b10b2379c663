package dev.bookpost.tests.apitoken;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.application.studio.member.Members;
import dev.bookpost.application.studio.member.Staff;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApiTokensTest {
    private static final MovableClock CLOCK = new MovableClock();

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("api_tokens", CLOCK);

    private final Person owner = STUDIO.person("Site", Role.OPERATOR);
    private final Person colleague = STUDIO.person("Colleague", Role.OPERATOR);
    private final Client token = STUDIO.apiToken(owner, "'role': 'operator'");

    @AfterEach
    void reset() {
        CLOCK.now = TestStudio.NOW;
        STUDIO.db.execute("delete from api_token");
    }

    @Test
    void a_token_is_shown_once_announced_by_email_and_listed_with_its_last_use() {
        assertThat(listed().has("lastUsedAt")).isFalse();
        assertThat(token.get("/api/members/me").text("email")).isEqualTo(owner.email());
        CLOCK.now = TestStudio.at(11);
        token.get("/api/bookings").expect(200);

        assertThat(token.token()).startsWith("bp_");
        assertThat(listed().path("lastUsedAt").asText()).isEqualTo(CLOCK.now.toString());
        assertThat(listed().path("createdBy").asText()).isEqualTo(owner.email());
        assertThat(listed().has("token")).isFalse();
        assertThat(STUDIO.column("select t::text from api_token t union select e::text from email_outbox e"))
                .noneMatch(row -> row.contains(token.token()));
        assertThat(QueuedEmails.of(STUDIO, owner, "member-api-token").getFirst().getPlainText())
                .contains("“Site”", "Operator", "/studio/api");
        assertThat(STUDIO.column("select version from email_outbox where kind = 'member-api-token'"))
                .as("0.7 leaves it alone")
                .containsOnly("6");
    }

    @Test
    void it_survives_sign_ins_her_own_change_of_password_and_a_year() {
        assertThat(owner.page("/account"))
                .contains("keep working after you change your password: Site", "stop working: Site");
        owner.client()
                .send("PUT", "/api/members/me/password", "{'password': 'long enough', 'newPassword': 'longer still'}")
                .expect(204);
        for (int session = 0; session < 21; session++) {
            STUDIO.useCases.members().signIn(owner.email(), "longer still", "test");
        }
        CLOCK.now = TestStudio.at(366 * 24);
        STUDIO.useCases.accounts().forget();

        assertThat(token.get("/api/bookings").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reset", "operator password", "operator remove", "demotion", "erasure"})
    void whatever_recovers_the_account_ends_it_for_good(String recovery) {
        Members members = STUDIO.useCases.members();
        Staff commands = new Staff(STUDIO.transactions, members.passwords());
        Client other = STUDIO.apiToken(colleague, "'role': 'viewer'");
        switch (recovery) {
            case "reset" -> {
                members.forgotPassword(owner.email(), null);
                members.resetPassword(STUDIO.token(owner.email()), "longer still");
            }
            case "operator password" -> commands.changePassword(owner.member().email(), "longer still");
            case "operator remove" -> commands.remove(owner.member().email());
            case "demotion" -> STUDIO.useCases.staff().assign(colleague.member(), owner.email(), "", "front_desk");
            default ->
                STUDIO.useCases
                        .accounts()
                        .erase(colleague.member(), owner.member().id());
        }

        token.get("/api/bookings").expect(401);
        other.get("/api/bookings").expect(200);
        assertThat(STUDIO.column("select id from api_token")).hasSize(1);
    }

    @Test
    void it_opens_no_page_and_changes_no_staff_account() {
        Browser browser = new Browser(token);
        browser.open("/studio/api");
        assertThat(browser.path()).startsWith("/sign-in");

        for (Person staff : List.of(owner, STUDIO.person("Desk", Role.FRONT_DESK))) {
            String path = "/api/members/" + staff.member().id();
            token.send("PATCH", path + "/", "{'name': 'Changed'}").expect(403);
            token.post(path + "/invite", "").expect(403);
            token.send("DELETE", path, "").expect(403);
            Client.send(token.request("/api/members/import")
                            .POST(BodyPublishers.ofString("email,phone\n" + staff.email() + ",010-1234-5678")))
                    .expect(200);
            assertThat(token.get(path).text("phone")).isEmpty();
        }
        token.send("PATCH", "/api/members/" + STUDIO.member("Ann").member().id(), "{'name': 'Anna'}")
                .expect(200);
    }

    @Test
    void a_viewers_token_gains_nothing_by_acting_for_its_owner() {
        String body = TestStudio.request(UUID.randomUUID(), 34, 35).replace("}", ", 'memberAsked': true}");

        assertThat(STUDIO.apiToken(owner, "'role': 'viewer'")
                        .post("/api/bookings", body)
                        .status())
                .isEqualTo(403);
    }

    @Test
    void bad_input_is_named_and_guesses_are_limited() {
        assertThat(create("'name': ' ', 'role': 'member', 'expiresAt': '2020-01-01T00:00:00Z'")
                        .json()
                        .findValuesAsText("field"))
                .containsExactly("expiresAt", "name", "role");
        assertThat(create("'name': 'A', 'role': 'viewer', 'expiresAt': ''")
                        .json()
                        .findValuesAsText("field"))
                .containsExactly("expiresAt");
        for (int guess = 0; guess < 10; guess++) {
            assertThat(create("'name': 'A', 'role': 'viewer', 'password': 'wrong'")
                            .json()
                            .findValuesAsText("field"))
                    .containsExactly("password");
        }
        create("'name': 'A', 'role': 'viewer', 'password': 'long enough'").expect(429);
        STUDIO.person("Desk", Role.FRONT_DESK)
                .client()
                .post("/api/tokens", "{}")
                .expect(403);
    }

    @Test
    void a_studio_has_at_most_a_hundred() {
        STUDIO.db.execute(
                "insert into api_token select gen_random_uuid(), sha256(n::text::bytea), member_id, name, role, created_at from api_token, generate_series(1, 98) n");
        STUDIO.apiToken(owner, "'role': 'viewer'");

        assertThat(create("'name': 'A', 'role': 'viewer', 'password': 'long enough'")
                        .expect(409)
                        .text("detail"))
                .contains("100");
    }

    @Test
    void the_page_creates_a_token_that_expires_and_revokes_another() {
        assertThat(owner.submit("/studio/api", "name=Shop", "role=VIEWER", "password=not this one"))
                .contains("aria-invalid", "Shop")
                .doesNotContain("not this one");
        String page = owner.submit(
                "/studio/api", "name=<b>Shop", "role=VIEWER", "expiresAt=2027-03-03", "password=long enough");
        Client shop = new Client(token.url(), page.replaceFirst("(?s).*value=\"(bp_[^\"]+).*", "$1"));
        colleague.submit(
                "/studio/api",
                "revoke="
                        + STUDIO.column("select id from api_token where name = 'Site'")
                                .getFirst());

        token.get("/api/bookings").expect(401);
        shop.get("/api/bookings").expect(200);
        assertThat(owner.page("/studio/api"))
                .contains("&lt;b&gt;Shop", "Last used 1 Mar 2027", "No webhook")
                .doesNotContain(shop.token());
        CLOCK.now = TestStudio.at(48);
        shop.get("/api/bookings").expect(401);
        STUDIO.person("Viewer", Role.VIEWER).client().get("/studio/api").expect(403);
    }

    @Test
    void reloading_the_page_creates_no_second_token() {
        String[] form = {
            "name=Shop",
            "role=VIEWER",
            "password=long enough",
            "key=" + Browser.valueOf("key", owner.page("/studio/api"))
        };
        owner.submit("/studio/api", form);

        assertThat(owner.submit("/studio/api", form)).contains("already created");
        assertThat(STUDIO.column("select id from api_token where name = 'Shop'"))
                .hasSize(1);
    }

    private Answer create(String fields) {
        return owner.client().post("/api/tokens", "{" + fields + "}");
    }

    private JsonNode listed() {
        return colleague.client().get("/api/tokens").expect(200).json().at("/items/0");
    }
}
