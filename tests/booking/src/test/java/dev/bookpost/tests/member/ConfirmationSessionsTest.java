package dev.bookpost.tests.member;

import static dev.bookpost.tests.booking.TestStudio.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.member.Members;
import dev.bookpost.domain.studio.member.Passwords;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.booking.TestStudio;
import java.time.Clock;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An app signs someone up, and she opens the confirmation link where she is not signed in. */
class ConfirmationSessionsTest {
    @AutoClose
    private static final TestStudio STUDIO =
            new TestStudio("confirmation_sessions", Clock.fixed(TestStudio.NOW, ZoneOffset.UTC), 1_000, true);

    private final String email = TestStudio.newEmail();
    private Client app;
    private String link;

    @BeforeEach
    void signUp() {
        STUDIO.visitor
                .post("/api/members", credentials(email, PASSWORD).replace("}", ", 'name': 'Ann'}"))
                .expect(201);
        app = new Client(STUDIO.visitor.url(), signIn(PASSWORD).expect(201).text("token"));
        link = STUDIO.token(email);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_same_password_keeps_her_sessions_and_ends_her_other_links(boolean onPage) {
        String booking = app.post("/api/bookings", TestStudio.request(STUDIO.resource("'capacity': 1"), 34, 35))
                .expect(201)
                .text("id");
        String ofBooking = STUDIO.token(email);
        String reset = requestReset();

        confirm(onPage, link, "password", PASSWORD);

        assertThat(app.get("/api/bookings/" + booking).expect(200).text("status"))
                .isEqualTo("CONFIRMED");
        reset(reset).expect(400);
        app.post("/api/members/confirm", "{'token': '" + ofBooking + "'}").expect(400);
        confirm(onPage, link, "password", PASSWORD); // the button may be pressed twice
        signIn(PASSWORD).expect(201);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void another_password_ends_everything(boolean onPage) {
        String reset = requestReset();

        confirm(onPage, link, "password", "mine, all mine");

        app.get("/api/members/me").expect(401);
        reset(reset).expect(400);
        signIn(PASSWORD).expect(401);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void correcting_a_mistyped_address_keeps_her_sessions_but_a_later_change_does_not(boolean onPage) {
        confirm(onPage, requestChange(), "currentPassword", PASSWORD);
        app.get("/api/members/me").expect(200);
        STUDIO.visitor.post("/api/members/confirm", "{'token': '" + link + "'}").expect(400);

        confirm(onPage, requestChange(), "currentPassword", PASSWORD);
        app.get("/api/members/me").expect(401);
    }

    @Test
    void a_reset_ends_her_sessions_even_with_the_same_password() {
        reset(requestReset()).expect(204);

        app.get("/api/members/me").expect(401);
    }

    @Test
    void a_password_that_changes_during_the_check_is_not_the_same() {
        Members members = STUDIO.useCases.members();
        Passwords overtaken = new Passwords() {
            @Override
            public String hash(String password) {
                return members.passwords().hash(password);
            }

            @Override
            public boolean match(String password, String hash) {
                STUDIO.db.execute("update member set password_hash = ? where email = ?", hash("another one"), email);
                return members.passwords().match(password, hash);
            }
        };

        new Members(members.transactions(), members.approvals(), overtaken, members.clock())
                .confirm(link, "", PASSWORD, null);

        app.get("/api/members/me").expect(401);
        signIn(PASSWORD).expect(201);
    }

    private static void confirm(boolean onPage, String token, String field, String password) {
        if (onPage) {
            Browser browser = new Browser(STUDIO.visitor);
            browser.send("/confirm?token=" + token, field + "=" + password);
            assertThat(browser.status()).isEqualTo(200);
        } else {
            STUDIO.visitor
                    .post("/api/members/confirm", "{'token': '%s', '%s': '%s'}".formatted(token, field, password))
                    .expect(204);
        }
    }

    private String requestReset() {
        STUDIO.visitor.post("/api/members/forgot", "{'email': '" + email + "'}").expect(202);
        return STUDIO.token(email);
    }

    private String requestChange() {
        String address = TestStudio.newEmail();
        app.send("PUT", "/api/members/me/email", credentials(address, PASSWORD)).expect(202);
        return STUDIO.token(address);
    }

    private static Client.Answer reset(String token) {
        return STUDIO.visitor.post(
                "/api/members/reset", "{'token': '%s', 'password': '%s'}".formatted(token, PASSWORD));
    }

    private Client.Answer signIn(String password) {
        return STUDIO.visitor.post("/api/sessions", credentials(email, password));
    }

    private static String credentials(String address, String password) {
        return "{'email': '%s', 'password': '%s'}".formatted(address, password);
    }
}
