package dev.bookpost.outbox;

import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailDesk;
import dev.bookpost.domain.outbox.MailState;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Publishes the outbox's main metrics to Micrometer, under the same names as the Bookpost service. */
@NullMarked
public final class OutboxMetrics {

    private static final Set<MailState> UNFINISHED =
            EnumSet.of(MailState.PENDING, MailState.SENDING, MailState.PUBLISHED);
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final MeterRegistry registry;
    private MailDesk.@Nullable Stats cached;
    private long cachedAt;

    /** Takes the application's registry. */
    public OutboxMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    DispatchObserver observe(Supplier<MailDesk.Stats> source) {
        Map<String, ToIntFunction<MailDesk.Stats>> states = Map.of(
                "pending",
                MailDesk.Stats::pending,
                "due",
                MailDesk.Stats::due,
                "sending",
                MailDesk.Stats::sending,
                "published",
                MailDesk.Stats::published,
                "dead",
                MailDesk.Stats::dead);
        states.forEach((state, count) -> Gauge.builder("bookpost.outbox.mails", () -> count.applyAsInt(read(source)))
                .tag("state", state)
                .register(registry));
        Gauge.builder("bookpost.outbox.oldest.due.seconds", () -> read(source).oldestDueSeconds())
                .register(registry);
        Gauge.builder("bookpost.relay.up", () -> read(source).relay().state().isUp() ? 1 : 0)
                .register(registry);
        return new DispatchObserver() {
            @Override
            public void claimed(Collection<Mail> mails, Duration time) {
                record("bookpost.claim", mails, time);
            }

            @Override
            public void settled(Collection<Mail> mails, Duration time) {
                record("bookpost.settle", mails, time);
            }
        };
    }

    /** One scrape reads every gauge, and should cost one query. */
    private synchronized MailDesk.Stats read(Supplier<MailDesk.Stats> source) {
        if (cached == null || System.nanoTime() - cachedAt > CACHE_NANOS) {
            cached = source.get();
            cachedAt = System.nanoTime();
        }
        return cached;
    }

    private void record(String timer, Collection<Mail> mails, Duration time) {
        registry.timer(timer).record(time);
        for (Mail mail : mails) {
            MailState state = mail.progress().state();
            if (!UNFINISHED.contains(state)) {
                registry.counter("bookpost.mails.finished", "kind", mail.kind(), "outcome", state.name())
                        .increment();
            }
        }
    }
}
