package dev.bookpost.tests.providers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Unsendable;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import dev.bookpost.domain.outbox.providers.ComposedEmails;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.providers.outbox.api.ApiGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProviders;
import dev.bookpost.smtp.outbox.mime.DkimKey;
import dev.bookpost.tests.providers.StandIn.Behaviour;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is particular to the requests of each API. */
@Tag("slow")
class ApiRequestsTest {

    private static final String HEAD = "From: hello@shop.example\nSubject: Hi\nMIME-Version: 1.0\n";
    private static final String SIGNED = """
            Content-Type: multipart/signed; protocol="application/pgp-signature"; boundary=b

            --b
            Content-Type: text/plain

            Signed\s
            --b
            Content-Type: application/pgp-signature

            c2ln
            --b--
            """;

    private static JsonNode requestFor(String provider, Mail mail) {
        try (StandIn standIn = StandIn.of(provider);
                ApiGateway gateway = Emails.gateway(standIn.url())) {
            assertThat(gateway.send(mail)).isInstanceOf(Delivered.class);
            assertThat(standIn.accepted()).hasSize(1);
            assertThat(standIn.accepted().getFirst().tag()).isEqualTo(mail.id() + "_" + mail.trackingId());
            return standIn.requests().getFirst().json();
        }
    }

    private static String refusal(String provider, Mail mail) {
        try (StandIn standIn = StandIn.of(provider);
                ApiGateway gateway = Emails.gateway(standIn.url())) {
            SendOutcome outcome = gateway.send(mail);
            assertThat(outcome).isInstanceOf(Unsendable.class);
            assertThat(standIn.requests()).isEmpty();
            return outcome.reply().text();
        }
    }

    @Test
    void resend_accepts_an_email_once_however_often_its_reply_is_lost() {
        try (StandIn resend = StandIn.of("resend");
                ApiGateway gateway = Emails.gateway(resend.url())) {
            Mail mail = Emails.simple();
            resend.always(Behaviour.LOSE_REPLY);
            assertThat(List.of(gateway.send(mail), gateway.send(mail))).allMatch(GatewayContract::isUncertain);
            resend.always(Behaviour.ACCEPT);
            assertThat(gateway.submit(new SendRequest(Emails.requeued(mail), () -> true))
                            .providerId())
                    .isEqualTo(resend.accepted().getFirst().id());
            assertThat(gateway.send(mail.withContents(mail.contents().replace("Hello", "Bye"))))
                    .matches(GatewayContract::isUncertain);
            assertThat(resend.accepted()).hasSize(1);

            gateway.submit(new SendRequest(mail, SendRequest.keyOf(mail, 1), () -> true));
            assertThat(resend.accepted()).hasSize(2);
        }
    }

    @Test
    void the_urls_parameters_reach_the_provider() {
        assertThat(requestFor("ses", Emails.simple())
                        .path("ConfigurationSetName")
                        .asText())
                .isEqualTo("bookpost");
        assertThat(requestFor("postmark", Emails.simple()).path("MessageStream").asText())
                .isEqualTo("outbound");
    }

    @Test
    void headers_that_control_a_provider_over_smtp_do_so_through_its_api() {
        Mail mail = Emails.complete(HEAD + """
                Sender: robot@shop.example
                x-pm-message-stream: news
                X-PM-Tag: =?UTF-8?B?66+87KeA?=
                X-PM-TrackOpens: true
                X-PM-TrackLinks: HtmlOnly
                X-PM-Metadata-Order: 7
                X-PM-Metadata-bookpost-id: forged
                X-SES-MESSAGE-TAGS: order=7, not valid=1,
                 bookpost-id=forged, shop=a-b, ses:feedback-id-a=x, ses:feedback-id-b=y, ses:caller-identity=z

                Hi
                """);
        JsonNode postmark = requestFor("postmark", mail);
        assertThat(Stream.of("/MessageStream", "/Tag", "/TrackOpens", "/TrackLinks", "/Metadata/Order")
                        .map(field -> postmark.at(field).asText()))
                .containsExactly("news", "민지", "true", "HtmlOnly", "7");
        assertThat(postmark.path("Headers").findValuesAsText("Name"))
                .containsOnly("Message-ID", TrackingCode.HEADER, "X-PM-KeepID", "X-SES-MESSAGE-TAGS");
        assertThat(requestFor("resend", mail).path("headers").has("Sender")).isFalse();
        assertThat(requestFor("ses", mail).path("EmailTags").findValuesAsText("Name"))
                .containsExactly("bookpost-id", "order", "shop", "ses:feedback-id-a", "ses:feedback-id-b");
    }

    @ParameterizedTest
    @CsvSource({"outbound, 406, NO_SUCH_ADDRESS", "news, 406, REFUSED", "news, 1235, REFUSED"})
    void a_refusal_in_an_emails_own_stream_affects_no_other_email(String stream, int error, Reason reason) {
        try (StandIn postmark = StandIn.of("postmark");
                ApiGateway gateway = Emails.gateway(postmark.url())) {
            postmark.always(PostmarkStandIn.error(422, error, "Refused"));
            assertThat(gateway.send(Emails.complete(HEAD + "X-PM-Message-Stream: " + stream + "\n\nHi\n")))
                    .isInstanceOfSatisfying(
                            SendOutcome.Rejected.class,
                            rejected -> assertThat(rejected.forGood()).isEqualTo(reason));
        }
    }

    @Test
    void only_ses_takes_a_signed_or_encrypted_message() throws IOException {
        String raw = new String(
                requestFor("ses", Emails.complete(HEAD + SIGNED))
                        .at("/Content/Raw/Data")
                        .binaryValue(),
                UTF_8);
        assertThat(raw).endsWith(SIGNED.substring(SIGNED.indexOf("--b")).replace("\n", "\r\n"));
        for (String body : List.of(
                SIGNED,
                "Content-Type: multipart/mixed; boundary=a\n\n--a\n" + SIGNED + "--a--\n",
                "Content-Type: application/pkcs7-mime; smime-type=enveloped-data\n\nAAAA\n")) {
            assertThat(refusal("resend", Emails.complete(HEAD + body))).contains("signed or encrypted", "SMTP");
        }
    }

    @Test
    void an_email_over_postmarks_limit_is_not_sent() {
        String text = "\1".repeat(1024 * 1024);
        assertThat(refusal(
                        "postmark",
                        Emails.of(OutgoingEmail.to(Emails.ANN)
                                .subject("Large")
                                .text(text)
                                .html(text))))
                .isEqualTo("The email is 12.1 MB when encoded, and Postmark accepts 10 MB. Send smaller attachments.");
    }

    @Test
    void no_name_or_header_adds_a_recipient() {
        Mail named = Emails.of(OutgoingEmail.to(Emails.ANN, "x\" <eve@mail.example>, \"y")
                .subject("Hi")
                .text("Hi"));
        assertThat(requestFor("postmark", named).path("To").asText()).isEqualTo(Emails.ANN);
        Mail listed = Emails.complete(
                HEAD.replace("Hi", "=?UTF-8?Q?a=0D=0ABcc:_eve?=")
                        + "To: =?UTF-8?B?66+87KeA?= <ANN@mail.example>, bob@mail.example\nBcc: eve@mail.example\nResent-To: zoe@mail.example\n\nHi\n");
        JsonNode json = requestFor("resend", listed);
        assertThat(json.at("/to/0").asText()).isEqualTo("민지 <ann@mail.example>");
        assertThat(json.path("subject").asText()).isEqualTo("a Bcc: eve");
        assertThat(json.path("headers").fieldNames()).toIterable().containsExactly("Message-ID", TrackingCode.HEADER);
    }

    @Test
    void a_part_that_json_has_no_field_for_becomes_an_attachment() {
        JsonNode json = requestFor("resend", Emails.complete(HEAD + """
                Content-Type: multipart/mixed; boundary=b

                --b

                한글
                --b
                Content-Type: text/plain; charset=UTF-8

                Footer
                --b
                Content-Type: message/rfc822

                Subject: Forwarded

                --b
                Content-Type: text/plain; name=report.pdf

                Mislabelled
                --b--
                """));
        assertThat(json.path("text").asText()).isEqualTo("한글");
        assertThat(json.path("attachments"))
                .extracting(
                        file -> file.path("filename").asText(),
                        file -> file.path("content_type").asText())
                .containsExactly(
                        tuple("attachment-1.txt", "text/plain; charset=UTF-8"),
                        tuple("attachment-2.eml", "message/rfc822"),
                        tuple("report.pdf", ""));
    }

    @Test
    void the_options_of_smtp_apply(@TempDir Path folder) throws Exception {
        Path key = Files.writeString(folder.resolve("dkim.pem"), TestCertificate.SHARED.keyPem());
        SmtpOptions options = SmtpOptions.DEFAULT
                .withFinalReplyTimeout(Duration.ZERO)
                .withEnvelopeFrom(new EmailAddress("bounces@shop.example"))
                .withReplyTo(new EmailAddress("help@shop.example"))
                .withDkimKeys(List.of(DkimKey.read("shop.example", "mail", key)));
        ComposedEmails emails = SmtpProviders.emails(Emails.COMPOSER, Emails.SENDER, options);
        Mail mail = Emails.simple();

        ComposedEmails.Mime mime = emails.mime(mail);
        assertThat(new String(mime.bytes(), UTF_8))
                .startsWith("DKIM-Signature:")
                .contains("Reply-To: help@shop.example");
        assertThat(mime.returnPath()).isEqualTo("bounces@shop.example");
        String withOwnSender =
                mail.contents().replaceFirst("}$", ",\"envelope\":{\"sender\":\"bounce+AbC@shop.example\"}}");
        assertThat(emails.mime(mail.withContents(withOwnSender)).returnPath()).isEqualTo("bounce+AbC@shop.example");
        assertThat(emails.mime(Emails.requeued(mail)).bytes()).isEqualTo(mime.bytes());
        assertThat(emails.parts(mail).replyTo()).containsExactly("help@shop.example");
        assertThat(emails.parts(mail).headers())
                .noneMatch(header -> header.name().startsWith("DKIM"));
    }
}
