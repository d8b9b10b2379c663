package dev.bookpost.tests.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.Dispatcher;
import dev.bookpost.application.outbox.DispatcherSettings;
import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.MailFlow;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.RetryPolicy;
import dev.bookpost.smtp.outbox.ClockedGateway;
import dev.bookpost.smtp.outbox.SmtpOptions;
import dev.bookpost.tests.Eventually;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SlowRepliesTest extends OutboxFixture {

    private CountDownLatch waiting;
    private CountDownLatch reply;

    private void hold(String at) {
        waiting = new CountDownLatch(1);
        reply = new CountDownLatch(1);
        provider.script = (stage, recipient) -> {
            if (stage.equals(at) && recipient.endsWith("slow.example")) {
                waiting.countDown();
                reply.await();
            }
            return null;
        };
    }

    private Dispatcher startLongWait(SmtpOptions options, RetryPolicy policy) throws InterruptedException {
        settings = new DispatcherSettings(4, 20, MOMENT, Duration.ofSeconds(1), Duration.ofMillis(500));
        rules = new MailRules(Duration.ofSeconds(3), 3, MINUTE, policy, MINUTE);
        hold("DOT");
        enqueue(1, "slow.example");
        AtomicLong clock = new AtomicLong();
        Dispatcher dispatcher =
                start(closeLater(ClockedGateway.of(provider.relay(), SENDER, COMPOSER, options, clock::get)));
        assertThat(waiting.await(1, TimeUnit.MINUTES)).isTrue();
        clock.addAndGet(ClockedGateway.DEADLINE.toNanos());
        return dispatcher;
    }

    @Test
    void a_final_reply_after_the_first_lease_is_still_one_delivery() throws InterruptedException {
        startLongWait(SmtpOptions.DEFAULT, RetryPolicy.DEFAULT);
        Object firstLeaseEnd = db.fetchValue("select next_attempt_at from email_outbox");
        await(1, "now() > '" + firstLeaseEnd + "'");
        Eventually.until(() -> overview().delivery().slowSends() == 1);
        reply.countDown();
        awaitSentOnce(1);
    }

    @Test
    void the_wait_ends_when_the_lease_cannot_be_renewed() throws InterruptedException {
        startLongWait(SmtpOptions.DEFAULT, RetryPolicy.DEFAULT);
        db.transaction(tx -> {
            tx.dsl().execute("select id from email_outbox for update");
            awaitFlow(MailFlow.UNREACHABLE);
        });
        await(1, "uncertain and attempt_count = 1");
    }

    @Test
    void an_explicit_deadline_bounds_the_wait_and_a_held_kind_is_not_retried() throws InterruptedException {
        startLongWait(
                SmtpOptions.DEFAULT.withFinalReplyTimeout(Duration.ZERO),
                new RetryPolicy(false, Backoff.FIXED, Set.of("test")));
        await(1, "uncertain and attempt_count = 1 and state = 'DEAD'");
    }

    @Test
    void shutdown_settles_a_long_wait_as_uncertain() throws InterruptedException {
        startLongWait(SmtpOptions.DEFAULT, RetryPolicy.DEFAULT).close();
        assertThat(count("state = 'PENDING' and uncertain and attempt_count = 1"))
                .isOne();
    }

    @Test
    void one_slow_domain_does_not_take_every_connection() {
        // No slow send may time out and free its connection before the test gives up.
        settings = new DispatcherSettings(4, 20, MOMENT, MINUTE, Duration.ofSeconds(10));
        rules = new MailRules(MINUTE.multipliedBy(3), 3, MOMENT);
        hold("RCPT");
        enqueue(100, "slow.example");
        enqueue(10, "fast.example");
        start();
        Eventually.until(() -> provider.accepted.size() == 10);
        assertThat(provider.open).hasSizeLessThanOrEqualTo(8);
        reply.countDown();
        awaitSentOnce(110);
    }
}
