package dev.bookpost.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.RelayCheck;
import dev.bookpost.smtp.outbox.Relay;
import dev.bookpost.smtp.outbox.SmtpRelayCheck;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class PostfixTest {

    @Test
    void a_real_bounce_reaches_the_booking_page(@TempDir Path folder) throws IOException {
        String database = TestDatabase.create("postfix");
        try (Postfix postfix = new Postfix(folder);
                Inbox inbox = new Inbox();
                Bookpost bookpost = Program.start(database, inbox, settings -> {
                    settings.smtpPort = postfix.port;
                    settings.smtpUser = null;
                    settings.smtpPassword = null;
                    settings.requireConfirmedEmail = false;
                })) {
            Client visitor = new Client("http://127.0.0.1:" + bookpost.httpPort(), null);
            visitor.post("/api/members", Program.signUpAs("gone@hangang.example"))
                    .expect(201);
            String credentials = "{'email': 'gone@hangang.example', 'password': 'long enough'}";
            Client member = new Client(
                    visitor.url(), visitor.post("/api/sessions", credentials).text("token"));
            String booking = member.post(
                            "/api/bookings",
                            Program.booking("00000000-0000-4000-8000-000000000001", Program.slot(9, 60)))
                    .expect(201)
                    .text("id");

            Eventually.until(() -> postfix.bounces().size() == 2);
            postfix.bounces()
                    .forEach(file ->
                            Cli.on(database, "bounces", "read", file.getPath()).succeeded());

            assertThat(member.get("/bookings/" + booking).response().body()).contains("the address does not exist");
        }
    }

    @Test
    void a_sender_rejected_at_rcpt_is_recognised(@TempDir Path folder) throws IOException {
        try (Postfix postfix = new Postfix(folder)) {
            Relay relay = new Relay("127.0.0.1", postfix.port, Relay.Security.NONE, null, null);
            RelayCheck.Result result = new SmtpRelayCheck(
                            relay, new EmailAddress("typo@hangang.example"), Duration.ofSeconds(20))
                    .run(OutboxFixture.SENDER);
            assertThat(result.reply().text()).startsWith("550 5.1.0");
            assertThat(result.finding()).isEqualTo(RelayCheck.Finding.SENDER_REFUSED);
        }
    }
}
