package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.alerts.WebhookEvidence;
import dev.bookpost.application.outbox.console.BounceSources;
import dev.bookpost.domain.outbox.providers.Provider;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.bounces.DeliveryReports;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.resend.LossConsole;
import dev.bookpost.tests.store.StoreFixture;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the console says about the cause of a bounce is true, and helps. */
@Tag("slow")
@OnDatabases(Dbms.H2)
class BounceCausesTest extends StoreFixture {

    private final ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));
    private final LossConsole losses = new LossConsole(console);

    @Override
    protected MailOutboxBuilder builder() {
        return super.builder().keepContents(Duration.ofDays(7));
    }

    private UUID bounced(String recipient, String status, String diagnostic) throws IOException {
        UUID id = commit(welcome(recipient));
        outbox.sendDue();
        assertThat(outbox.readBounce(DeliveryReports.about(gateway.given().getLast(), recipient, status, diagnostic)))
                .isTrue();
        return id;
    }

    private String plain(String url) {
        return LossConsole.plain(console.page(url));
    }

    @ParameterizedTest
    @CsvSource({
        "5.7.23, 550 5.7.23 SPF failed",
        "5.7.515, 550 5.7.515 Access denied",
        "5.7.1, 550 5.7.1 Rejected per DMARC"
    })
    void no_page_shows_a_code_that_no_server_sent(String status, String diagnostic) throws IOException {
        UUID id = bounced(ANN, status, diagnostic);

        assertThat(List.of(
                        plain(""),
                        plain("/mails?state=UNDELIVERED"),
                        plain("/mails/" + id),
                        LossConsole.plain(losses.ask("do=resend-all"))))
                .allSatisfy(page -> assertThat(page)
                        .containsIgnoringCase("sender authentication failed")
                        .doesNotContain("5.7.26"));
        assertThat(plain("/mails/" + id)).contains(status);
        assertThat(losses.listed("?state=UNDELIVERED&cause=5.7.26")).containsExactly(id);
        assertThat(console.page("")).contains("cause=5.7.26");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5.2.2   | 554 5.2.2 Submission quota exceeded | Sending limit reached | Wait until the limit resets
            5.2.2   | 552 5.2.2 Quota exceeded | Mailbox full | free some space
            5.7.703 | 550 5.7.703 Messages are blocked by your organization using Tenant Allow Block List | Blocked by your Microsoft 365 | your Microsoft 365 administrator
            5.7.705 | 550 5.7.705 Access denied, tenant has exceeded threshold | Blocked by your Microsoft 365 | your Microsoft 365 administrator
            5.7.708 | 550 5.7.708 Access denied, traffic not accepted from this IP | Blocked by your Microsoft 365 | your Microsoft 365 administrator
            5.7.750 | 550 5.7.750 Service unavailable. Client blocked from sending from unregistered domains | Blocked by your Microsoft 365 | your Microsoft 365 administrator
            4.7.29  | 421 4.7.29 Your email has been rate limited because you're not using a TLS connection | Sent without TLS | turn on TLS
            5.7.29  | 550 5.7.29 This message was blocked because it wasn't sent over a TLS connection | Sent without TLS | turn on TLS
            5.5.0   | 550 5.5.0 Requested action not taken: mailbox unavailable (S2017062302) | No such address | Check the address
            5.5.0   | 503 5.5.0 Bad sequence of commands | Protocol error | may exist
            """)
    void a_soft_bounce_gets_its_true_cause_and_suppresses_nothing(
            String status, String diagnostic, String cause, String advice) throws IOException {
        UUID id = bounced(ANN, status, diagnostic);

        assertThat(plain("")).contains(cause);
        assertThat(plain("/mails/" + id)).contains(cause, advice);
        assertThat(LossConsole.plain(losses.ask("do=resend-all"))).contains(cause, advice);
        assertThat(outbox.suppressions(null, 1).items()).isEmpty();
    }

    @Test
    void microsofts_unknown_recipient_is_not_a_missing_mail_server() throws IOException {
        bounced(ANN, "5.1.10", "550 5.1.10 RESOLVER.ADR.RecipientNotFound; Recipient not found by SMTP address lookup");

        assertThat(plain("")).contains("no such address").doesNotContain("no mail server");
    }

    /** The outbox is never started, so nothing connects to these hosts. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            smtp.sendgrid.net    | SendGrid reports bounces to a webhook. Set url(…) with a webhookSecret | /webhooks/sendgrid | #sendgrid
            smtp-relay.brevo.com | Brevo reports | /webhooks/brevo | #brevo
            smtp.eu.mailgun.org  | Mailgun reports | /webhooks/mailgun | #mailgun
            in-v3.mailjet.com    | Mailjet reports | /webhooks/mailjet | #mailjet
            smtp.resend.com      | Resend reports | /webhooks/resend | #resend
            smtp.postmarkapp.com | Postmark reports | /webhooks/postmark | #postmark
            email-smtp.eu-west-1.amazonaws.com | with a topicArn | /webhooks/ses | #amazon-ses
            smtp.gmail.com       | Add a bounce mailbox | bounceMailbox(…)). | Unknown
            """)
    void overview_names_the_step_for_this_mail_server(String host, String step, String path, String anchor) {
        for (MailOutboxBuilder each : List.of(
                TestOutboxes.builderFor(database.store).smtp(MailServer.startTls(host, 587)),
                TestOutboxes.builderFor(database.store).url("smtp://" + host))) {
            outbox = each.build();
            assertThat(plain("")).contains("can’t see bounces", step, path, anchor);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SENDGRID, , true, false",
        "SENDGRID, sendgrid, false, true",
        "SENDGRID, ses, false, false",
        "SES, , true, true",
        "SMTP, , true, true",
        "SMTP, ses, false, false",
        ", ses, false, true",
        ", , false, false"
    })
    void only_a_source_that_the_primary_uses_counts(
            Provider primary, String webhook, boolean hasMailbox, boolean sees) {
        List<WebhookEvidence> evidence = WebhookEvidence.ofAll(Map.of("webhook:" + webhook + ":received", 1L));
        assertThat(new BounceSources(Optional.ofNullable(primary), Set.of(), hasMailbox, evidence)
                        .areEnoughForPrimary(false))
                .isEqualTo(sees);
    }

    @Test
    void stop_shows_what_was_done_and_does_no_more() throws IOException {
        for (int i = 0; i < 30; i++) {
            bounced("reader" + i + "@mail.example", "5.7.23", "550 5.7.23 SPF failed");
        }
        String oneBatch =
                ConsoleClient.hiddenFieldsOf(losses.ask("do=resend-all")).replace("seconds=10", "seconds=0");
        String progress = ConsoleClient.textOf(console.postOnce("/mails", oneBatch));
        assertThat(progress).contains("25 of 30 done", "name=\"stop\"");

        String result =
                ConsoleClient.textOf(console.postOnce("/mails", ConsoleClient.hiddenFieldsOf(progress) + "&stop=true"));

        assertThat(result).contains("25 copies were queued", "You stopped").doesNotContain("data-continue");
        assertThat(losses.undelivered()).hasSize(5);
    }
}
