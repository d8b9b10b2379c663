package dev.bookpost.tests.resend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.outbox.OutboxConsole;
import dev.bookpost.outbox.OutgoingEmail;
import dev.bookpost.outbox.ResendResult;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.jdbc.OnDatabases;
import dev.bookpost.tests.operations.ConsoleClient;
import dev.bookpost.tests.store.StoreFixture;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An email that was never sent can be recovered with default settings, on every database. */
@OnDatabases
class NeverSentContract extends StoreFixture {

    private static final Duration FORTY_DAYS = Duration.ofDays(40);

    private final ConsoleClient console = new ConsoleClient(() -> OutboxConsole.builder(outbox));

    /** Retention runs when sending starts. It has finished with dead emails and kept contents once this history is gone. */
    private void runRetention(UUID oldHistory) {
        outbox.start();
        Eventually.until(() -> outbox.status(oldHistory).isEmpty());
        outbox.close();
    }

    private UUID send(String address) {
        UUID id = commit(welcome(address));
        outbox.sendDue();
        return id;
    }

    private UUID skipped(OutgoingEmail email) {
        UUID id = commit(email);
        outbox.sendDue();
        assertThat(status(id).reason()).isEqualTo(Reason.SUPPRESSED);
        return id;
    }

    @ParameterizedTest
    @CsvSource({", QUEUED", "PT1H, QUEUED", "PT0S, NOT_KEPT"})
    void a_skipped_email_keeps_its_contents_as_long_as_its_history(
            Duration keepContents, ResendResult.Outcome outcome) {
        UUID old = send("old@mail.example");
        database.passTime(FORTY_DAYS);
        if (keepContents != null) {
            outbox = builder().keepContents(keepContents).build();
        }
        outbox.recordBounce(send(ANN), BounceType.HARD, "550 5.1.1 Unknown");
        UUID invoice = skipped(welcome(ANN));
        UUID code = skipped(welcome(ANN).sensitive());
        UUID large = skipped(welcome(ANN).attach("a.bin", "application/octet-stream", new byte[1024 * 1024]));

        database.ageKept(Duration.ofDays(29));
        runRetention(old);
        outbox.liftSuppression(ANN);

        assertThat(outbox.resend(invoice).outcome()).isEqualTo(outcome);
        assertThat(List.of(code, large))
                .map(id -> outbox.resend(id).outcome())
                .doesNotContain(ResendResult.Outcome.QUEUED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_dead_email_outlasts_the_default_retention_unless_it_is_sensitive_expired_or_rolled_back(
            boolean isRetentionSet) {
        if (isRetentionSet) {
            outbox = builder().retention(Duration.ofDays(30)).build();
        }
        UUID old = send("old@mail.example");
        UUID expired = dead(welcome(ANN).expiresAt(Instant.now().plus(Duration.ofDays(1))), Reason.REFUSED, "550 No");
        database.backdate("expires_at", FORTY_DAYS);
        UUID invoice = dead(welcome(ANN).text("\"sensitive\":true"), Reason.REFUSED, "550 No");
        UUID code = dead(welcome(ANN).sensitive(), Reason.REFUSED, "550 No");
        UUID rolledBack = commit(welcome(ANN));
        database.store.call(tx -> {
            tx.provisional().markRolledBack(List.of(rolledBack));
            return rolledBack;
        });
        database.passTime(FORTY_DAYS);
        UUID recentCode = dead(welcome(ANN).sensitive(), Reason.REFUSED, "550 No");

        runRetention(old);

        assertThat(List.of(expired, code, rolledBack))
                .map(id -> status(id).reason())
                .containsOnly(Reason.TOO_OLD);
        assertThat(status(recentCode).state()).isEqualTo(MailState.DEAD);
        assertThat(console.page("/")).contains(isRetentionSet ? "Can be resent until" : "No deadline");
        assertThat(outbox.requeue(invoice)).isEqualTo(!isRetentionSet);
    }
}
