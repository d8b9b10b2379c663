package dev.bookpost.tests.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.TestAlerts;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutboxBuilder;
import dev.bookpost.outbox.MailServer;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.TestOutboxes;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.Dbms;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.resend.LossConsole;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.store.StoreFixture;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A provider that refuses our account or sender costs an email no attempt, and the operator is told the true cause. */
@Tag("slow")
@OnDatabases(Dbms.H2)
class AccountProblemsTest extends StoreFixture {

    private final ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));

    private MailOutboxBuilder through(MockProvider server) {
        return TestOutboxes.builderFor(database.store)
                .smtp(MailServer.unencrypted("127.0.0.1", server.port()).login("apikey", "the-password"))
                .from("hello@shop.example");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "554 Domain shop.example is not allowed to send: Your account is on probation and domains are limited",
                "421 Domain shop.example is not allowed to send: recipient limit exceeded, try again after 09:00 UTC",
                "421 Domain shop.example is not allowed to send: Please activate your Mailgun account",
                "421 Domain sandbox.mailgun.org is not allowed to send: Free accounts are for test purposes only",
                "450 Your SMTP account is not yet activated",
                "502 5.7.0 Your SMTP account is not yet activated. Please contact us",
                "403 You are not authorized to send from that email address",
                "554 5.2.2 Submission quota exceeded"
            })
    void a_lone_email_waits_at_whichever_stage_it_is_refused(String reply) throws IOException {
        for (String stage : List.of("MAIL", "RCPT", "DATA", "DOT")) {
            database.empty();
            try (MockProvider server = new MockProvider()) {
                server.answer(stage, reply);
                outbox = through(server).build();
                UUID id = commit(welcome(ANN));

                for (int round = 0; round < 4; round++) {
                    assertThat(outbox.sendDue()).isZero();
                    database.backdate("next_attempt_at", Duration.ofHours(1));
                }

                assertThat(status(id).state()).as(stage).isEqualTo(MailState.PENDING);
                assertThat(status(id).attempts()).as(stage).isZero();
                server.script = (asked, argument) -> null;
                assertThat(outbox.sendDue()).as(stage).isOne();
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AUTH | 451 Authentication failed: Maximum credits exceeded | has no credits left | plan
            AUTH | 535 5.7.139 Authentication unsuccessful, basic authentication is disabled. | no longer accept | OAuth
            AUTH | 525 5.7.1 Unauthorized IP address | does not allow this server’s IP address | allowed addresses
            AUTH | 535 Your account is on probation and domains are limited to 100 messages / hour | on probation | hourly limit
            DOT  | 554 Your account is on probation and domains are limited to 100 messages / hour | on probation | hourly limit
            MAIL | 502 5.7.0 Your SMTP account is not yet activated | has not activated | support
            DOT  | 450 Your SMTP account is not yet activated | has not activated | support
            DOT  | 554 Message rejected: Sending suspended for this account | has suspended | support
            AUTH | 535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Tenant. | SMTP AUTH is turned off | administrator
            AUTH | 535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled for the Mailbox. | SMTP AUTH is turned off | administrator
            AUTH | 535 5.7.139 Authentication unsuccessful, user is locked by your organization's security defaults policy. | security policy | OAuth
            AUTH | 535 5.7.139 Authentication unsuccessful, the request did not meet the criteria to be authenticated successfully. | security policy | OAuth
            """)
    void overview_the_alert_and_a_test_email_give_the_cause_and_its_remedy(
            String stage, String reply, String cause, String remedy) throws IOException {
        for (String text : whatTheOperatorIsTold(stage, reply)) {
            assertThat(text).contains(cause, remedy).doesNotContain("unreachable", "the password since", "quota");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "435 Unable to authenticate at present",
                "451 Authentication failed",
                "451 Authentication failed: Try again later"
            })
    void another_servers_passing_trouble_blames_neither_the_key_nor_the_ip_address(String reply) throws IOException {
        assertThat(whatTheOperatorIsTold("AUTH", reply).subList(0, 2))
                .allSatisfy(text -> assertThat(text).contains("unreachable").doesNotContain("IP address"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "435 4.7.8 Error: authentication failed",
                "535 Authentication failed: The provided authorization grant is invalid, expired, or revoked",
                "535 5.7.139 Authentication unsuccessful, the user credentials were incorrect."
            })
    void a_wrong_key_is_called_that(String reply) throws IOException {
        assertThat(whatTheOperatorIsTold("AUTH", reply))
                .satisfiesExactly(
                        overview -> assertThat(overview).contains("rejecting the password"),
                        alert -> assertThat(alert).contains("rejects the credentials"),
                        test -> assertThat(test).contains("Authentication with the mail server failed"));
    }

    /** Returns Overview, the alert and the result of a test email, once sending has stopped. */
    private List<String> whatTheOperatorIsTold(String stage, String reply) throws IOException {
        try (MockProvider server = new MockProvider();
                JdbcMailOutbox sending = through(server).build()) {
            server.answer(stage, reply);
            outbox = sending;
            commit(welcome(ANN));
            outbox.start();
            Eventually.until(() -> outbox.stats().relay().lastError() != null);
            List<String> alerts = new ArrayList<>();
            TestAlerts.of(database.store, alerts::add, InstantSource.system()).checkAtExit();
            return List.of(
                    LossConsole.plain(console.page("")),
                    String.join(" ", alerts),
                    LossConsole.plain(ConsoleClient.textOf(console.post("/relay", "to=" + ANN))));
        }
    }
}
