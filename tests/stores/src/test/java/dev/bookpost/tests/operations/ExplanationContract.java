package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.bounces.BounceDetails;
import dev.bookpost.domain.outbox.bounces.NewBounce;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.bounces.DeliveryReports;
import dev.bookpost.tests.http.LogRecorder;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.providers.Webhook;
import dev.bookpost.tests.resend.LossConsole;
import dev.bookpost.tests.store.StoreFixture;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bounce's own explanation is kept, as short plain text, until erasure. That holds for SMTP and every provider, on every database. */
abstract class ExplanationContract extends StoreFixture {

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

    private String explanationOf(UUID id) {
        return EXPLANATION
                .matcher(console.page("/mails/" + id))
                .results()
                .map(found -> found.group(1))
                .findAny()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"smtp", "ses", "resend", "postmark"})
    void an_explanation_stays_short_text_and_is_erased(String source) throws IOException {
        String hostile =
                "=1+1 <script>x</script> \u001b[31m\u202e see https://shop.example/reset?token=s3cret or shop.example/s3cret ";
        String text = hostile + "very long ".repeat(source.equals("smtp") ? 100_000 : 50_000);
        UUID id = send(welcome(ANN));
        try (LogRecorder log = new LogRecorder("ROOT")) {
            if (source.equals("smtp")) {
                // Only the start of a part is read, so the code in the returned email is still found.
                bounce("5.2.2", text);
            } else {
                post(
                        source,
                        StandIn.Event.SOFT_BOUNCE,
                        json -> json.replace("mailbox full", text.replace("\u001b", "\\u001b")));
            }
            TestAlerts.of(database.store, alert -> {}, InstantSource.system()).checkAtExit();
            assertThat(log.messages())
                    .anyMatch(line -> line.contains("has bounced"))
                    .noneMatch(line -> line.contains("very long"));
        }

        assertThat(explanationOf(id))
                .contains("=1+1 &lt;script&gt;x&lt;/script&gt; [31m? see [link] or [link] very long")
                .hasSizeBetween(400, 520);
        assertThat(console.page("/export?state=SENT").lines().skip(1))
                .singleElement()
                .asString()
                .containsPattern(",\"SOFT 5.2.2; [ -~]{400,500}\"$");
        assertThat(database.dump()).doesNotContain("s3cret", DeliveryReports.RETURNED_TEXT);

        outbox.erase(ANN);
        assertThat(database.dump()).doesNotContain("very long");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://shop.example/reset?token=\r\n  s3cret",
                "가게.kr/s3cret",
                "/reset?token=s3cret",
                "hxxps[:]//shop[.]example/r?t=s3cret"
            })
    void a_link_is_removed_even_if_it_is_folded_or_disguised(String link) throws IOException {
        UUID id = send(welcome(ANN));

        bounce("5.7.1", "550 Bad URI " + link + " found");

        assertThat(explanationOf(id)).isEqualTo("550 Bad URI [link] found");
    }

    @Test
    void erasure_finds_an_address_between_korean_words() throws IOException {
        UUID id = send(welcome(BOB));
        bounce("5.2.2", "552 수신자ann@mail.example의 용량 초과");

        outbox.erase(ANN);

        assertThat(explanationOf(id)).isEqualTo("552 수신자erased의 용량 초과");
    }

    @Test
    void erasure_removes_the_address_from_the_explanations_of_other_emails() throws IOException {
        UUID id = send(welcome(BOB));
        bounce("5.2.2", "552 <Ann@mail.example> and <joann@mail.example> are over quota");

        outbox.erase(ANN);

        assertThat(explanationOf(id)).isEqualTo("552 &lt;erased&gt; and &lt;joann@mail.example&gt; are over quota");
    }

    @Test
    void an_explanation_that_is_recorded_just_after_an_erasure_is_not_kept() {
        UUID id = send(welcome(ANN));
        outbox.erase(ANN);

        database.store
                .bounces()
                .add(List.of(new NewBounce(
                        id, BounceType.SOFT, "5.2.2", BounceDetails.of(ANN + " is over quota", false, false), true)));

        assertThat(database.dump()).doesNotContain(ANN);
    }
}
