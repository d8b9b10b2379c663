package dev.bookpost.tests.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetupTest;
import dev.bookpost.domain.outbox.bounces.BounceReport;
import dev.bookpost.domain.outbox.bounces.BounceSource;
import dev.bookpost.domain.outbox.health.MailFlow;
import dev.bookpost.domain.outbox.providers.RelayCheck;
import dev.bookpost.smtp.outbox.OAuthTokens;
import dev.bookpost.smtp.outbox.bounces.ImapBounceSource;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpRelayCheck;
import dev.bookpost.tests.bounces.Reports;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.outbox.OutboxFixture;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OAuthTest extends OutboxFixture {

    private static MockEndpoint endpoint(int lifetime) throws IOException {
        return new MockEndpoint(
                number -> "{\"access_token\": \"access-%d\", \"expires_in\": %d}".formatted(number, lifetime));
    }

    private void startWith(OAuthTokens tokens) {
        Relay account = new Relay("127.0.0.1", provider.port(), Relay.Security.NONE, SENDER.value(), null);
        start(gateway(account, SmtpOptions.DEFAULT.withOAuth(tokens)));
    }

    private static String credentials(String token) {
        return Base64.getEncoder()
                .encodeToString(("user=studio@hangang.example\1auth=Bearer " + token + "\1\1").getBytes(UTF_8));
    }

    private void acceptOnly(String token, String refusal) {
        provider.script =
                (stage, argument) -> stage.equals("AUTH") && !argument.equals(credentials(token)) ? refusal : null;
    }

    @Test
    void client_credentials_give_one_token_for_all_connections() throws IOException {
        try (MockEndpoint endpoint = endpoint(3_600)) {
            acceptOnly("access-1", "535 5.7.3 Authentication unsuccessful");
            enqueue(20, "mail.example");
            startWith(OAuthTokens.clientCredentials(endpoint.url(), "id", "a&b", OAuthTokens.MICROSOFT_SCOPE));
            awaitSentOnce(20);
            assertThat(endpoint.requests)
                    .singleElement()
                    .asString()
                    .contains("grant_type=client_credentials", "client_secret=a%26b", "outlook.office365.com");
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 454 Never asked", "3600, 334 eyJzdGF0dXMiOiI0MDEifQ==", "3600, 535 5.7.3 Revoked"})
    void an_expired_or_revoked_token_is_renewed_within_the_attempt(int lifetime, String refusal) throws IOException {
        try (MockEndpoint endpoint = endpoint(lifetime)) {
            enqueue(1, "first.example");
            startWith(OAuthTokens.refreshToken(endpoint.url(), "id", "secret", "refresh"));
            awaitSentOnce(1);
            acceptOnly("access-2", refusal);
            provider.dropConnections();
            enqueue(1, "second.example");
            awaitSentOnce(2);
            assertThat(count("jsonb_array_length(log) = 1")).isEqualTo(2);
            assertThat(endpoint.requests).hasSize(2).allMatch(request -> request.contains("refresh_token=refresh"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 401})
    void failures_cost_no_attempt_and_reveal_no_token(int status) throws IOException {
        try (MockEndpoint endpoint = new MockEndpoint(number -> "{\"access_token\": \"access-1\"}")) {
            endpoint.status = status;
            provider.answer("AUTH", "535 Invalid access-1 in " + credentials("access-1"));
            enqueue(1, "mail.example");
            startWith(OAuthTokens.refreshToken(endpoint.url(), "id", "secret", "refresh"));
            awaitFlow(MailFlow.PASSWORD_REFUSED);
            await(1, "log <> '[]' and attempt_count = 0");
            assertThat(db.fetch("select log, last_error from email, outbox_dispatcher")
                            .formatCSV())
                    .doesNotContain("access-1", credentials("access-1"));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, OAUTH_UNAVAILABLE", "429, OAUTH_UNAVAILABLE", "503, OAUTH_UNAVAILABLE", "400, OAUTH_REFUSED"})
    void an_unavailable_endpoint_is_not_reported_as_rejected_credentials(int status, String finding)
            throws IOException {
        try (MockEndpoint endpoint = new MockEndpoint(number -> "{}")) {
            endpoint.status = status;
            SmtpOptions options =
                    SmtpOptions.DEFAULT.withOAuth(OAuthTokens.refreshToken(endpoint.url(), "id", "secret", "refresh"));
            if (status == 0) {
                endpoint.stop();
            }
            RelayCheck.Result result = new SmtpRelayCheck(relay(), SENDER, MINUTE, options).run(SENDER, Locale.ENGLISH);
            assertThat(result.finding()).hasToString(finding);
            assertThat(result.reply().text()).contains("OAuth token");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "invalid_client, 7000222, AADSTS7000222. The client secret has expired",
        "invalid_client, 7000215, not its ID",
        "invalid_client, 42,      AADSTS42. The client ID or secret is wrong",
        "invalid_grant,  '',      The refresh token has expired or was revoked"
    })
    void a_rejection_names_its_cause_without_quoting_the_endpoint(String error, String code, String cause)
            throws IOException {
        String body = "{\"error\": \"%s\", \"error_codes\": [%s], \"error_description\": \"hunter2 is wrong\"}";
        try (MockEndpoint endpoint = new MockEndpoint(number -> body.formatted(error, code))) {
            endpoint.status = 401;
            OAuthTokens tokens = OAuthTokens.refreshToken(endpoint.url(), "id", "hunter2", "refresh");
            SmtpRelayCheck check = new SmtpRelayCheck(relay(), SENDER, MINUTE, SmtpOptions.DEFAULT.withOAuth(tokens));
            assertThat(check.run(SENDER, Locale.ENGLISH).reply().text())
                    .contains(error, cause)
                    .doesNotContain("hunter2");
        }
    }

    @Test
    void a_token_that_the_imap_server_rejects_is_replaced_on_the_next_read() throws IOException {
        GreenMail server = new GreenMail(ServerSetupTest.IMAP.dynamicPort());
        server.start();
        try (MockEndpoint endpoint = endpoint(3_600)) {
            server.setUser(SENDER.value(), "studio", "access-2")
                    .deliver(GreenMailUtil.newMimeMessage(Reports.bounce("ann@mail.example", "failed", "5.1.1", "")));
            Relay account = new Relay("127.0.0.1", server.getImap().getPort(), Relay.Security.NONE, "studio", null);
            SmtpOptions options =
                    SmtpOptions.DEFAULT.withOAuth(OAuthTokens.refreshToken(endpoint.url(), "id", "secret", "refresh"));
            BounceSource mailbox = new ImapBounceSource(account, "INBOX", options, Clock.systemUTC());
            List<BounceReport> reports = new ArrayList<>();

            assertThatThrownBy(() -> mailbox.read(reports::add))
                    .isInstanceOf(IOException.class)
                    .hasMessageNotContaining("access-1");
            mailbox.read(reports::add);

            assertThat(reports).extracting(BounceReport::recipient).containsExactly("ann@mail.example");
            assertThat(endpoint.requests).hasSize(2);
        } finally {
            server.stop();
        }
    }
}
