package dev.bookpost.tests.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.smtp.outbox.client.SmtpRelayCheck;
import dev.bookpost.smtp.outbox.client.TrustedCertificates;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.outbox.OutboxFixture;
import dev.bookpost.tests.providers.Emails;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
@Tag("servers")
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
                            relay,
                            new EmailAddress("typo@hangang.example"),
                            Duration.ofSeconds(20),
                            SmtpOptions.DEFAULT)
                    .run(OutboxFixture.SENDER, Locale.ENGLISH);
            assertThat(result.reply().text()).startsWith("550 5.1.0");
            assertThat(result.finding()).isEqualTo(RelayCheck.Finding.SENDER_REFUSED);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void single_and_combined_emails_are_sent_over_tls(boolean pipelines, @TempDir Path folder) throws IOException {
        try (Postfix postfix = new Postfix(folder)) {
            SmtpMailGateway gateway = encryptedGateway(postfix.port, folder, pipelines);
            Mail mail = Emails.of(OutgoingEmail.to(Emails.ANN)
                    .cc("bob@mail.example")
                    .subject("Hello")
                    .text("Hello"));
            List<SendRequest> copies = Stream.of("ann", "gone", "bob", "cat", "dan")
                    .map(name -> Emails.of(mail.kind(), name + "@mail.example", mail.contents()))
                    .map(copy -> new SendRequest(copy, () -> true))
                    .toList();

            assertThat(gateway.send(mail)).isInstanceOf(Delivered.class);
            assertThat(gateway.send(copies.get(1).mail()))
                    .isInstanceOfSatisfying(
                            Rejected.class,
                            refusal -> assertThat(refusal.forGood()).isEqualTo(Reason.NO_SUCH_ADDRESS));
            assertThat(gateway.submitTogether(copies))
                    .extracting(receipt -> receipt.outcome().getClass().getSimpleName())
                    .containsExactly("Delivered", "NotStarted", "Delivered", "Delivered", "NotStarted");
            assertThat(copies)
                    .extracting(copy -> gateway.combines(copy.mail()))
                    .containsExactly(true, false, true, true, true);

            gateway.close();
            Eventually.until(() -> postfix.log().contains("disconnect from"));
            assertThat(postfix.log())
                    .as("one connection, with a DATA for the refused recipient only if it was pipelined")
                    .containsPattern("starttls=1 mail=3 .*" + (pipelines ? "data=2/3" : "data=2 "))
                    .doesNotContain("improper command pipelining");
        }
    }

    private static SmtpMailGateway encryptedGateway(int port, Path folder, boolean pipelines) throws IOException {
        Relay relay = new Relay("localhost", port, Relay.Security.STARTTLS, null, null);
        SmtpOptions options = SmtpOptions.DEFAULT.withTls(TrustedCertificates.read(folder.resolve("certificate.pem")));
        return new SmtpMailGateway(
                relay,
                new EmailAddress("studio@hangang.example"),
                Emails.COMPOSER,
                Duration.ofMinutes(1),
                options.withPipelining(pipelines).withCombinedRecipients(true),
                SmtpProvider.of(relay));
    }
}
