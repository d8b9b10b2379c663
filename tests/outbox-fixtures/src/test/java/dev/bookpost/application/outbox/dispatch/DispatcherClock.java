package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.tests.Eventually;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** The clock of one running dispatcher, whose leases and pauses end only when a test advances it. */
public final class DispatcherClock {

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong nextStep = new AtomicLong();
    private final AtomicLong rounds = new AtomicLong();
    private final Dispatcher dispatcher;

    public DispatcherClock(
            OutboxTransactions transactions, MailGateway gateway, MailRules rules, DispatcherSettings settings) {
        dispatcher = new Dispatcher(
                transactions,
                rules,
                null,
                settings,
                new DispatchObserver() {},
                Providers.unnamed(gateway),
                () -> false,
                this::onRound,
                nanos::incrementAndGet); // a nanosecond per reading keeps events in order
    }

    public Dispatcher dispatcher() {
        return dispatcher;
    }

    /** Advances the clock, and waits until the dispatcher has run a round at the new time or has stopped. */
    public void advance(Duration time) {
        nextStep.set(time.toNanos());
        Eventually.until(() -> nextStep.get() == 0 || !dispatcher.isAlive());
        long seen = rounds.get();
        Eventually.until(() -> rounds.get() > seen || !dispatcher.isAlive());
    }

    /**
     * Runs before a round reports its state, between transactions. A step during a write would look like a timeout. After a
     * failed report this is not called again, so a test of database outages cannot use this clock.
     */
    private Instant onRound() {
        rounds.incrementAndGet();
        nanos.addAndGet(nextStep.getAndSet(0));
        return Instant.now();
    }
}
