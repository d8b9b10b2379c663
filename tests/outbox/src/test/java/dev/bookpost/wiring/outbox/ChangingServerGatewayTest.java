package dev.bookpost.wiring.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.smtp.outbox.client.Relay;
import dev.bookpost.smtp.outbox.client.SmtpMailGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.SmtpProvider;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.providers.Emails;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a failure, the source is watched only for as long as new settings could help an email. */
class ChangingServerGatewayTest {
    private final Set<Thread> earlierThreads = Thread.getAllStackTraces().keySet();
    private final MockProvider provider = new MockProvider();
    private final AtomicInteger queries = new AtomicInteger();
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private volatile String password = "wrong";
    private volatile boolean hasEmails;
    private final ChangingServerGateway gateway = new ChangingServerGateway(
            new ServerSource(this::server, now::get),
            server -> new SmtpMailGateway(
                    server.relay(),
                    Emails.SENDER,
                    Emails.COMPOSER,
                    Eventually.LONGEST,
                    SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO),
                    SmtpProvider.of(server.relay())),
            () -> {
                queries.incrementAndGet();
                return hasEmails;
            },
            false);

    private Optional<ServerSource.Server> server() {
        Relay relay = new Relay("127.0.0.1", provider.port(), Relay.Security.NONE, "shop", password);
        return Optional.of(new ServerSource.Server(relay, SmtpOptions.DEFAULT, null));
    }

    @AfterEach
    void close() throws IOException {
        gateway.close();
        provider.close();
    }

    private void failAt(String stage, String reply) {
        provider.answer(stage, reply);
        assertThat(gateway.send(Emails.simple())).isNotInstanceOf(SendOutcome.Delivered.class);
    }

    /** Runs three of the dispatcher's rounds, each to the end of its background work, and returns the last revision. */
    private long rounds(boolean isPaused) {
        long revision = 0;
        for (int round = 0; round < 3; round++) {
            now.updateAndGet(time -> time.plus(ServerLookup.REUSE_FOR));
            revision = gateway.settingsRevision(isPaused);
            Eventually.until(() -> Thread.getAllStackTraces().keySet().stream()
                    .noneMatch(thread ->
                            thread.getName().equals("outbox-server-source") && !earlierThreads.contains(thread)));
        }
        return revision;
    }

    @ParameterizedTest
    @CsvSource({"RCPT,550 5.1.1 User unknown", "MAIL,421 4.3.2 Unavailable", "AUTH,535 5.7.8 Wrong password"})
    void queries_end_once_no_email_waits(String stage, String reply) {
        failAt(stage, reply);

        rounds(false);

        assertThat(queries).hasValue(1);
    }

    @Test
    void new_settings_are_noticed_while_an_email_waits_for_its_retry() {
        hasEmails = true;
        failAt("RCPT", "451 4.3.0 Try again");
        assertThat(rounds(false)).isZero();

        password = "corrected";

        assertThat(rounds(false)).isOne();
    }

    @Test
    void new_settings_are_noticed_for_an_email_that_arrives_during_a_pause() {
        failAt("AUTH", "535 5.7.8 Wrong password");
        assertThat(rounds(true)).isZero();

        hasEmails = true;
        password = "corrected";

        assertThat(rounds(true)).isOne();
    }
}
