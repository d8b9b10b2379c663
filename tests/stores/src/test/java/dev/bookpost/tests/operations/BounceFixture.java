package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.bounces.DeliveryReports;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.providers.Webhook;
import dev.bookpost.tests.resend.LossConsole;
import dev.bookpost.tests.store.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** An outbox whose emails bounce, through SMTP or a provider, and the pages that explain it. */
abstract class BounceFixture extends StoreFixture {

    static final String BOB = "bob@mail.example";
    static final Duration WEEK = Duration.ofDays(7);
    private static final Pattern EXPLANATION = Pattern.compile("<pre id=\"explanation\">(.*?)</pre>");

    final ConsoleClient console =
            new ConsoleClient(() -> OutboxConsole.builder(outbox).showContents(true));
    final LossConsole losses = new LossConsole(console);

    @Override
    protected MailOutboxBuilder builder() {
        return super.builder().keepContents(WEEK);
    }

    UUID send(OutgoingEmail email) {
        UUID id = commit(email);
        outbox.sendDue();
        return id;
    }

    String pageOf(UUID id) {
        return LossConsole.plain(console.page("/mails/" + id));
    }

    /** Bounces the email that was sent last. */
    void bounce(String status, String diagnostic) throws IOException {
        Mail email = gateway.given().getLast();
        assertThat(outbox.readBounce(DeliveryReports.about(email, email.recipient(), status, diagnostic)))
                .isTrue();
    }

    /** Posts a provider's event about the email that was sent last, with the stand-in's JSON edited. */
    void post(String provider, StandIn.Event event, UnaryOperator<String> edit) {
        Mail email = gateway.given().getLast();
        String tag = new TrackingCode(email.id(), email.trackingId()).text().replace('.', '_');
        try (StandIn standIn = StandIn.of(provider);
                JdbcMailOutbox receiver = TestOutboxes.builderFor(database.store)
                        .url(standIn.url())
                        .from("hello@shop.example")
                        .build()) {
            String json = standIn.eventJson(
                            event, new StandIn.Email("id-" + email.id(), email.recipient(), tag), Instant.now())
                    .toString();
            Webhook request = standIn.sign(edit.apply(json), Instant.now());
            assertThat(receiver.receiveWebhook(provider, request::header, new ByteArrayInputStream(request.bytes())))
                    .isEqualTo(200);
        }
    }

    String explanationOf(UUID id) {
        return EXPLANATION
                .matcher(console.page("/mails/" + id))
                .results()
                .map(found -> found.group(1))
                .findAny()
                .orElseThrow();
    }

    void assertExplains(String status, String cause, String step) throws IOException {
        UUID id = send(welcome(ANN));

        bounce(status, "550 Sorry about that");

        assertThat(pageOf(id))
                .contains("Bounced " + cause, "550 Sorry about that", step)
                .doesNotContain("Sent");
        assertThat(LossConsole.plain(console.page("/mails"))).contains("Bounced " + cause);
        assertThat(console.page("/mails/" + id + "?language=ko"))
                .contains("반송됨")
                .doesNotContain(step);
        assertThat(console.page("/export?state=SENT"))
                .contains("last_reply,bounce\r\n", "\"SENT\"", status + "; 550 Sorry about that\"");
    }

    void assertEverySourceExplains(String status, String words, String cause, String step) throws IOException {
        for (String source : List.of("smtp", "ses", "resend", "postmark")) {
            UUID id = send(welcome(ANN));

            if (source.equals("smtp")) {
                bounce(status, "550 " + words);
            } else {
                post(
                        source,
                        StandIn.Event.HARD_BOUNCE,
                        json -> json.replace("5.1.1", status).replace("user unknown", words));
            }

            assertThat(pageOf(id))
                    .as(source)
                    .contains("Bounced " + cause, words, step)
                    .doesNotContain("Check the address", "has been suppressed");
        }
    }
}
