package dev.bookpost.tests.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.dispatch.DispatcherClock;
import dev.bookpost.application.outbox.dispatch.DispatcherSettings;
import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.rules.RetryPolicy;
import dev.bookpost.smtp.outbox.client.ClockedGateway;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.outbox.OutboxFixture;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class SlowRepliesTest extends OutboxFixture {

    private final AtomicInteger waitChecks = new AtomicInteger();
    private final AtomicInteger endedSends = new AtomicInteger();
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

    private DispatcherClock startLongWait(SmtpOptions options, RetryPolicy policy) throws InterruptedException {
        rules = new MailRules(MINUTE, 3, MINUTE, policy, MINUTE);
        hold("DOT");
        enqueue(1, "slow.example");
        AtomicLong smtpClock = new AtomicLong();
        MailGateway smtp = closeLater(ClockedGateway.of(relay(), SENDER, COMPOSER, options, smtpClock::get));
        DispatcherClock clock = startWithClock(countingWaitChecks(smtp));
        assertThat(waiting.await(1, TimeUnit.MINUTES)).isTrue();
        smtpClock.addAndGet(ClockedGateway.DEADLINE.toNanos());
        return clock;
    }

    private MailGateway countingWaitChecks(MailGateway smtp) {
        return new MailGateway() {
            @Override
            public SendOutcome send(Mail mail) {
                return smtp.send(mail);
            }

            @Override
            public SendReceipt submit(SendRequest request) {
                SendReceipt receipt = smtp.submit(new SendRequest(request.mail(), () -> {
                    waitChecks.incrementAndGet();
                    return request.mayKeepWaiting().getAsBoolean();
                }));
                endedSends.incrementAndGet();
                return receipt;
            }
        };
    }

    @Test
    void a_final_reply_after_the_first_lease_is_still_one_delivery() throws InterruptedException {
        DispatcherClock clock = startLongWait(SmtpOptions.DEFAULT, RetryPolicy.DEFAULT);
        assertLeaseIsRenewed(clock);
        waitChecks.set(0);
        Eventually.until(() -> waitChecks.get() >= 2); // a second check shows that the first let the wait continue
        Eventually.until(() -> overview().delivery().slowSends() == 1);
        reply.countDown();
        awaitSentOnce(1);
    }

    @Test
    void the_wait_ends_when_the_lease_cannot_be_renewed() throws InterruptedException {
        DispatcherClock clock = startLongWait(SmtpOptions.DEFAULT, RetryPolicy.DEFAULT);
        db.transaction(tx -> {
            tx.dsl().execute("select id from email_outbox for update");
            Duration half = rules.leaseLength().dividedBy(2);
            clock.advance(half); // the renewal is tried, and finds the row locked
            clock.advance(half.minus(settings.margin()));
            Eventually.until(() -> endedSends.get() == 1);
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
        DispatcherClock clock = startLongWait(SmtpOptions.DEFAULT, RetryPolicy.DEFAULT);
        Thread closer = Thread.ofPlatform().start(clock.dispatcher()::close);
        Eventually.until(() -> closer.getState() == Thread.State.TIMED_WAITING);
        clock.advance(settings.deadlineWithMargin());
        closer.join();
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
        DispatcherClock clock = startWithClock(gateway(relay(), SmtpOptions.DEFAULT));
        Eventually.until(() -> provider.open.size() >= settings.senders());
        clock.advance(Duration.ofSeconds(3)); // the four held sends become slow
        Eventually.until(() -> provider.accepted.size() == 10);
        assertThat(provider.open).hasSizeLessThanOrEqualTo(8);
        reply.countDown();
        awaitSentOnce(110);
    }
}
