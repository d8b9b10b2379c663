package dev.bookpost.tests;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.tests.Client.Answer;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What one stranger does must not be felt by others. */
@Tag("slow")
class LimitsTest {

    private static final Inbox INBOX = new Inbox();

    /** Stands still, so that no allowance is regained during a test, however long that takes. */
    private static final Clock CLOCK = Clock.fixed(Instant.now(), ZoneOffset.UTC);

    private static final Bookpost BOOKPOST = Program.start(
            TestDatabase.create("limits"), INBOX, CLOCK, settings -> settings.trustedProxies = "10.0.0.0/8, 127.0.0.1");
    private static final Client NOBODY = new Client("http://127.0.0.1:" + BOOKPOST.httpPort(), null);

    private final String email = Program.newEmail();

    @AfterAll
    static void stop() {
        BOOKPOST.close();
        INBOX.close();
    }

    @Test
    void guessing_a_password_locks_out_the_source_and_not_the_owner() {
        post("/api/members", Program.signUpAs(email), "192.0.2.1").expect(201);
        for (int guess = 1; guess <= 5; guess++) {
            assertThat(signIn("a guess", "192.0.2.1").status()).isEqualTo(401);
            assertThat(signInOnPage("a+guess", "192.0.2.1").status()).isEqualTo(401);
        }
        Answer refused = signIn("long enough", "192.0.2.1");
        assertThat(refused.problem()).isEqualTo("too-many-requests");
        assertThat(refused.response().headers().firstValueAsLong("Retry-After").orElseThrow()).isEqualTo(91L);
        assertThat(signIn("long enough", "192.0.2.2").status()).isEqualTo(201);
        assertThat(signIn("long enough", "2001:db8::1").status()).isEqualTo(201);
    }

    @Test
    void only_proxies_of_ours_can_say_where_a_request_comes_from() {
        post("/api/members", Program.signUpAs(email), "192.0.2.3").expect(201);
        for (int guess = 1; guess <= 10; guess++) { // each pretends to come from somewhere else
            assertThat(signIn("a guess", "198.51.100." + guess + ", 192.0.2.3, 10.1.1.1").status()).isEqualTo(401);
        }
        assertThat(signIn("a guess", "192.0.2.3").status()).isEqualTo(429);
        assertThat(signIn("a guess", "192.0.2.3:4711").status()).isEqualTo(429);
        Answer twoLines = Client.send(NOBODY.request("/api/sessions")
                .header("X-Forwarded-For", "198.51.100.99")
                .header("X-Forwarded-For", "192.0.2.3")
                .POST(BodyPublishers.ofString("{\"email\": \"%s\", \"password\": \"a guess\"}".formatted(email))));
        assertThat(twoLines.status()).isEqualTo(429);
    }

    @Test
    void one_source_cannot_try_one_password_on_everybody() {
        int guesses = 0;
        while (signInAs("member" + guesses + "@guess.example") == 401) {
            assertThat(++guesses).isLessThan(200);
        }
        assertThat(guesses).isEqualTo(100);
    }

    private static int signInAs(String account) {
        String guess = "{'email': '%s', 'password': 'a guess'}".formatted(account);
        return post("/api/sessions", guess, "192.0.2.77").status();
    }

    @Test
    void nobody_can_have_a_mailbox_filled() {
        for (int mail = 1; mail <= 5; mail++) {
            assertThat(forgot(email, "192.0.2." + mail)).isEqualTo(202);
        }
        assertThat(forgot(" " + email.toUpperCase(), "192.0.2.9")).isEqualTo(429);
        assertThat(forgot(email.replace("@", "+more@").replace(".", "。"), "192.0.2.9")).isEqualTo(429);
    }

    /** Each needs a booking, which was counted. */
    @Test
    void what_was_booked_can_always_be_cancelled() {
        post("/api/members", Program.signUpAs(email), "192.0.2.10").expect(201);
        forgot(email, "192.0.2.10");
        Client member = new Client(NOBODY.url(), signIn("long enough", "192.0.2.10").text("token"));
        String booking = Program.booking(Program.resource("연습실"), Program.slot(12, 60));
        int bookings = 0;
        for (Answer booked; (booked = member.post("/api/bookings", booking)).status() == 201; bookings++) {
            String path = "/bookings/" + booked.text("id");
            assertThat(member.get(path).response().body())
                    .contains("Withdraw").doesNotContain("Reschedule"); // the address is not confirmed
            if (bookings % 2 == 0) {
                member.sendForm(path + "/cancel", "").expect(303);
            } else {
                member.post("/api" + path + "/cancel", "").expect(200);
            }
        }
        assertThat(bookings).isEqualTo(3); // with two other mails
    }

    @Test
    void signing_up_with_a_members_address_keeps_no_mail_from_the_member() {
        post("/api/members", Program.signUpAs(email), "192.0.2.1").expect(201);
        for (int attempt = 1; attempt <= 6; attempt++) {
            post("/api/members", Program.signUpAs(email), "192.0.2.50").expect(409);
        }
        assertThat(forgot(email, "192.0.2.1")).isEqualTo(202);
    }

    @Test
    void who_sends_a_request_slowly_keeps_nobody_waiting() throws IOException {
        List<Socket> slow = new ArrayList<>();
        try {
            for (int i = 0; i < 150; i++) {
                Socket socket = new Socket("127.0.0.1", BOOKPOST.httpPort());
                slow.add(socket);
                socket.getOutputStream().write(
                        "POST /api/members HTTP/1.1\r\nHost: a\r\nContent-Length: 60000\r\n\r\n{".getBytes(US_ASCII));
            }
            assertThat(NOBODY.get("/api/resources").status()).isEqualTo(200);
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"nonsense, 400", "GET / HTTP/9.9, 505", "GET /health/live HTTP/1.1, 400"})
    void a_broken_request_learns_nothing_of_the_server(String line, int status) throws IOException {
        String answer = raw(line + "\r\n\r\n");
        assertThat(answer).startsWith("HTTP/1.1 " + status).doesNotContainIgnoringCase("jetty").doesNotContain("<");
    }

    @Test
    void headers_that_are_too_long_are_refused() throws IOException {
        String header = "Cookie: " + "a".repeat(20_000);
        assertThat(raw("GET / HTTP/1.1\r\nHost: a\r\n" + header + "\r\n\r\n")).startsWith("HTTP/1.1 431");
    }

    /** Far more than a page needs, and files count, too: each takes memory until a slow reader has it. */
    @Test
    void one_source_cannot_ask_for_anything_without_end() {
        int requests = 0;
        while (Client.send(NOBODY.request("/assets/css/reset.css").header("X-Forwarded-For", "192.0.2.66")).status() == 200) {
            assertThat(++requests).isLessThan(3_000);
        }
        assertThat(requests).isEqualTo(1_000);
    }

    private static String raw(String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", BOOKPOST.httpPort())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    private Answer signIn(String password, String source) {
        return post("/api/sessions", "{'email': '%s', 'password': '%s'}".formatted(email, password), source);
    }

    private Answer signInOnPage(String password, String source) {
        return Client.send(NOBODY.request("/sign-in")
                .header("X-Forwarded-For", source)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("email=" + email + "&password=" + password)));
    }

    private static int forgot(String email, String source) {
        return post("/api/members/forgot", "{'email': '%s'}".formatted(email), source).status();
    }

    private static Answer post(String path, String json, String source) {
        return Client.send(NOBODY.request(path)
                .header("X-Forwarded-For", source)
                .POST(BodyPublishers.ofString(json.replace('\'', '"'))));
    }
}
