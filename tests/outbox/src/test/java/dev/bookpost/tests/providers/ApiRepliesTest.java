package dev.bookpost.tests.providers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.providers.RelayCheck.Finding;
import dev.bookpost.providers.outbox.ApiProviders;
import dev.bookpost.providers.outbox.api.ApiGateway;
import dev.bookpost.tests.providers.StandIn.Behaviour;
import dev.bookpost.tests.providers.StandIn.Response;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What each reply of an API means. */
class ApiRepliesTest {

    private static final Map<String, StandIn> STAND_INS = new HashMap<>();
    private static final Map<String, ApiGateway> GATEWAYS = new HashMap<>();

    @BeforeAll
    static void start() {
        for (String provider : List.of("ses", "resend", "postmark")) {
            STAND_INS.put(provider, StandIn.of(provider));
            GATEWAYS.put(provider, Emails.gateway(STAND_INS.get(provider).url()));
        }
    }

    @AfterAll
    static void stop() {
        GATEWAYS.values().forEach(ApiGateway::close);
        STAND_INS.values().forEach(StandIn::close);
    }

    private static SendReceipt after(String provider, StandIn.Action action) {
        StandIn standIn = STAND_INS.get(provider);
        standIn.always(action);
        int before = standIn.requests().size();
        SendReceipt receipt = GATEWAYS.get(provider).submit(new SendRequest(Emails.simple(), () -> true));
        assertThat(standIn.requests()).as("nothing is retried").hasSize(before + 1);
        return receipt;
    }

    private static String meaning(SendOutcome outcome) {
        return switch (outcome) {
            case Rejected rejected when rejected.uncertain() -> "uncertain";
            case Rejected rejected
            when rejected.forGood() != null -> rejected.namesRecipient() ? "bad recipient" : "bad message";
            case Rejected rejected ->
                rejected.namesRecipient() ? "recipient" : rejected.cause().name();
            case Unreachable unreachable -> unreachable.why().name();
            default -> outcome.toString();
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ses | 429 | TooManyRequestsException | Maximum sending rate exceeded. | RATE_LIMIT | higher sending rate
            ses | 400 | ThrottlingException | Daily message quota exceeded. | QUOTA | request a higher one
            ses | 400 | SendingPausedException | Sending paused. | QUOTA | sending status
            ses | 400 | MailFromDomainNotVerifiedException | Not verified | SENDER | Verify the sender
            ses | 400 | MessageRejected | Email address is not verified. Failed in US-EAST-1: ann@mail.example | recipient | production access
            ses | 400 | MessageRejected | Email address is not verified. Failed: hello@shop.example, ann@mail.example | SENDER | Verify the sender
            ses | 400 | MessageRejected | Message contains a virus. | bad message | enqueue it again
            ses | 400 | BadRequestException | Illegal address: throttling@mail.example | OTHER | Illegal address
            ses | 400 | BadRequestException | Illegal address: ann@mail.example | bad recipient | recipient's address
            ses | 400 | BadRequestException | Illegal address | OTHER | From, Reply-To
            ses | 403 | AccessDeniedException | Not authorized on resource arn:aws:ses:us-east-1:1:identity/a@shop.example | SENDER | IAM policy
            ses | 403 | AccessDeniedException | Not authorized | PASSWORD_REFUSED | IAM policy
            ses | 403 | InvalidSignatureException | Signature expired | PASSWORD_REFUSED | clock
            ses | 403 | ExpiredTokenException | Expired | PASSWORD_REFUSED | access key
            ses | 404 | NotFoundException | Configuration set <bookpost> does not exist. | REJECTING | configurationSet
            ses | 404 | NotFoundException | Configuration set <other> does not exist. | OTHER | <other>
            ses | 500 | InternalFailure | Throttling failed | uncertain | may have been sent
            ses | 503 | ServiceUnavailable | Try again | UNREACHABLE | resumes
            resend | 429 | rate_limit_exceeded | Too many requests. | RATE_LIMIT | higher rate limit
            resend | 429 | monthly_quota_exceeded | Reached. | QUOTA | upgrade
            resend | 400 | validation_error | API key is invalid | PASSWORD_REFUSED | sending access
            resend | 403 | invalid_permission | Access denied. | PASSWORD_REFUSED | sending access
            resend | 403 | invalid_api_key | No. | PASSWORD_REFUSED | sending access
            resend | 403 | validation_error | You can only send testing emails to your own email address | SENDER | Verify
            resend | 422 | validation_error | Invalid `from` field. | SENDER | sender's address
            resend | 422 | validation_error | Invalid `to` field. | bad recipient | recipient's address
            resend | 422 | invalid_attachment | No content. | bad message | enqueue it again
            resend | 409 | concurrent_idempotent_requests | In progress. | uncertain | may have been sent
            resend | 409 | invalid_idempotent_request | API key is invalid | uncertain | may have been sent
            resend | 451 | security_error | Something new. | OTHER | Something new
            postmark | 422 | 10 | Bad token | PASSWORD_REFUSED | server's API token
            postmark | 503 | 100 | Maintenance | UNREACHABLE | resumes
            postmark | 422 | 300 | Invalid 'From' address: 'x'. | SENDER | sender's address
            postmark | 422 | 300 | Invalid 'To' address: 'x'. | bad recipient | recipient's address
            postmark | 422 | 300 | Provide either email TextBody or HtmlBody | bad message | enqueue it again
            postmark | 422 | 300 | Error parsing 'ReplyTo': Illegal email address 'x'. | OTHER | Reply-To
            postmark | 422 | 401 | Not confirmed | SENDER | Verify
            postmark | 422 | 406 | Inactive recipient | bad recipient | suppressions
            postmark | 200 | 406 | Inactive recipient | bad recipient | suppressions
            postmark | 422 | 409 | JSON required | OTHER | JSON required
            postmark | 422 | 412 | Pending | SENDER | approve
            postmark | 422 | 413 | May not send | QUOTA | credits
            postmark | 422 | 1235 | No such stream | REJECTING | Set stream
            """)
    void an_error_is_recognised_and_its_fix_is_named(
            String provider, int status, String error, String message, String meaning, String fix) {
        Response response = switch (provider) {
            case "ses" -> SesStandIn.error(status, error, message);
            case "resend" -> ResendStandIn.error(status, error, message);
            default -> PostmarkStandIn.error(status, Integer.parseInt(error), message);
        };
        SendOutcome outcome = after(provider, response).outcome();
        assertThat(meaning(outcome)).isEqualTo(meaning);
        assertThat(outcome.reply().text()).contains(fix);
    }

    @ParameterizedTest
    @CsvSource({
        "200, uncertain", "307, UNREACHABLE", "400, OTHER", "401, PASSWORD_REFUSED", "403, OTHER", "404, UNREACHABLE",
        "409, uncertain", "413, bad message", "429, RATE_LIMIT", "500, uncertain", "502, uncertain", "503, uncertain",
        "504, uncertain"
    })
    void a_reply_that_is_not_the_providers_own_is_judged_by_its_status(int status, String meaning) {
        STAND_INS.forEach((provider, standIn) -> {
            for (String body : List.of("", "[null]", "<html>" + "x".repeat(200_000))) {
                Response response = new Response(status, body, Map.of("Location", standIn.origin() + "/elsewhere"));
                SendOutcome outcome = after(provider, response).outcome();
                assertThat(meaning(outcome)).as(provider).isEqualTo(meaning);
                assertThat(outcome.reply().code()).isEqualTo(status == 200 ? 0 : status);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void the_receipt_has_the_providers_id_and_the_pause_it_asks_for(String provider) {
        assertThat(after(provider, Behaviour.ACCEPT).providerId())
                .isEqualTo(STAND_INS.get(provider).accepted().getLast().id());
        Map.of("7", 7L, "99999999999999999999999", 3600L, "-1", 0L, "soon", 0L, "Fri, 1 Jan 2100 00:00:00 GMT", 3600L)
                .forEach((header, seconds) -> assertThat(
                                after(provider, new Response(429, "", Map.of("Retry-After", header)))
                                        .retryAfter())
                        .isEqualTo(Duration.ofSeconds(seconds)));
    }

    @Test
    void a_reply_keeps_its_fix_and_loses_any_secret_that_the_provider_repeats() {
        String message = "API key is invalid: " + ResendStandIn.API_KEY + " and more".repeat(200);
        assertThat(after("resend", ResendStandIn.error(401, "validation_error", message))
                        .outcome()
                        .reply()
                        .text())
                .doesNotContain(ResendStandIn.API_KEY)
                .endsWith("in the provider URL.");
        Response mismatch =
                SesStandIn.error(403, "InvalidSignatureException", "No match.\n\nx-amz-security-token:TOKEN");
        assertThat(after("ses", mismatch).outcome().reply().text()).doesNotContain("TOKEN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void a_test_email_names_what_is_wrong(String provider) {
        try (StandIn standIn = StandIn.of(provider)) {
            assertThat(check(standIn.url())).isEqualTo(Finding.WORKS);
            assertThat(check(standIn.url().replaceFirst("@(default|us-)", "x@$1")))
                    .isEqualTo(Finding.PASSWORD_REFUSED);
            standIn.always(standIn.unverifiedSender());
            assertThat(check(standIn.url())).isEqualTo(Finding.SENDER_REFUSED);
            standIn.always(standIn.quotaExceeded());
            assertThat(check(standIn.url())).isEqualTo(Finding.LIMIT_REACHED);
            standIn.stop();
            assertThat(check(standIn.url())).isEqualTo(Finding.PORT_CLOSED);
            standIn.start();
            standIn.always(Behaviour.ACCEPT);
            assertThat(check(standIn.url())).isEqualTo(Finding.WORKS);
        }
    }

    /** People often send the test email to its own sender. */
    private static Finding check(String url) {
        return ApiProviders.check(
                        ProviderUrl.parse(url), Emails.COMPOSED, Duration.ofSeconds(20), Emails.SENDER, Locale.ENGLISH)
                .finding();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ses", "resend", "postmark"})
    void a_test_email_is_in_its_readers_language(String provider) throws MessagingException, IOException {
        try (StandIn standIn = StandIn.of(provider)) {
            ApiProviders.check(
                    ProviderUrl.parse(standIn.url()),
                    Emails.COMPOSED,
                    Duration.ofSeconds(20),
                    Emails.SENDER,
                    Locale.KOREAN);

            JsonNode sent = standIn.requests().getLast().json();
            assertThat(
                            provider.equals("ses")
                                    ? Arrived.ofMime(
                                                    sent.at("/Content/Raw/Data").binaryValue())
                                            .subject()
                                    : sent.toString())
                    .contains("Bookpost 시험 메일");
        }
    }
}
