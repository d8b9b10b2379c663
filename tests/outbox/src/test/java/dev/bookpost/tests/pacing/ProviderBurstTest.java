package dev.bookpost.tests.pacing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.outbox.OutboxFixture;
import dev.bookpost.tests.smtp.MockProvider;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bursts with the default settings. The durations are printed, not asserted. */
@Tag("full")
@Tag("providers")
class ProviderBurstTest extends OutboxFixture {

    @BeforeEach
    void useDefaults() {
        settings = DispatcherSettings.DEFAULT;
        rules = new MailRules(MINUTE, 3, MINUTE);
    }

    @ParameterizedTest
    @CsvSource({"14, 200", "1, 20"})
    void amazon_ses(int perSecond, int emails) {
        provider.script = MockProvider.rateLimit(perSecond, "DOT", ProviderLimitsTest.SES_RATE, System::nanoTime);
        drain("SES, " + perSecond + " per second", emails, Math.floorDiv(emails - 1, perSecond));
    }

    @Test
    void microsoft_365() {
        provider.script = (stage, argument) -> {
            if (!stage.equals("DOT")) {
                return null;
            }
            if (provider.open.size() > 3) {
                return "432 4.3.2 Concurrent connections limit exceeded";
            }
            TimeUnit.MILLISECONDS.sleep(200); // the provider's latency
            return null;
        };
        drain("Microsoft 365, 3 connections", 200, 200 * 0.2 / 3);
    }

    @Test
    void gmail() {
        long resetAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        provider.script = (stage, argument) ->
                stage.equals("DATA") && provider.accepted.size() >= 100 && System.nanoTime() < resetAt
                        ? "550 5.4.5 Daily user sending limit exceeded"
                        : null;
        drain("Gmail, quota back after 20 s", 200, 20);
    }

    @Test
    void a_final_reply_after_25_seconds() {
        provider.script = (stage, argument) -> {
            TimeUnit.SECONDS.sleep(stage.equals("DOT") ? 25 : 0); // the provider's latency
            return null;
        };
        drain("Late final reply", 1, 25);
    }

    @Test
    void a_password_reset_behind_2000_reminders() {
        provider.script = MockProvider.rateLimit(14, "DOT", ProviderLimitsTest.SES_RATE, System::nanoTime);
        enqueue(2_000, "mail.example");
        db.execute("update email_outbox set bulk = true");
        start();
        Eventually.until(() -> provider.accepted.size() > 40);
        long begin = System.nanoTime();
        enqueue(email("reset@mail.example", null));
        int acceptedBefore = provider.accepted.size();
        Eventually.until(() -> provider.recipients().contains("reset@mail.example"));
        System.out.printf("burst: reset sent after %.1f s%n", (System.nanoTime() - begin) / 1e9);
        assertThat(provider.recipients().indexOf("reset@mail.example")).isLessThan(acceptedBefore + 150);
    }

    private void drain(String name, int emails, double minimumSeconds) {
        enqueue(emails, "mail.example");
        start();
        long begin = System.nanoTime();
        Eventually.within(MINUTE, () -> provider.accepted.size() >= emails);
        System.out.printf(
                "burst: %s: %.2f times the minimum%n", name, (System.nanoTime() - begin) / 1e9 / minimumSeconds);
        awaitSentOnce(emails);
    }

    @ParameterizedTest
    @CsvSource({"DOT, 459 Hold your horses", "DOT, 559 Hold your horses", "MAIL, 459 Easy there", "MAIL, 559 Easy there"
    })
    void a_rate_limit_in_unknown_words(String stage, String reply) {
        AtomicInteger refusals = new AtomicInteger();
        MockProvider.Script limit = MockProvider.rateLimit(10, stage, reply, System::nanoTime);
        provider.script = (asked, argument) -> {
            String answer = limit.reply(asked, argument);
            refusals.addAndGet(answer == null ? 0 : 1);
            return answer;
        };
        enqueue(500, "mail.example");
        start();
        long begin = System.nanoTime();
        Eventually.within(Duration.ofMinutes(4), () -> provider.accepted.size() >= 490);
        System.out.printf(
                "burst: %s at %s: 490 sent in %.0f s, %d refusals%n",
                reply, stage, (System.nanoTime() - begin) / 1e9, refusals.get());
        Eventually.within(Duration.ofMinutes(2), () -> provider.accepted.size() >= 500);
        await(500, "state = 'SENT' and not uncertain");
        assertThat(provider.recipients()).hasSize(500).doesNotHaveDuplicates();
    }
}
