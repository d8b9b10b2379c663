package dev.bookpost.metrics.outbox;

import dev.bookpost.application.outbox.dispatch.DispatchObserver;
import dev.bookpost.application.outbox.runtime.RuntimeHealth;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.Stats;
import dev.bookpost.domain.outbox.bounces.BounceRepository;
import dev.bookpost.domain.outbox.capture.Captures;
import dev.bookpost.domain.outbox.runtime.BackgroundRead;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.NullMarked;

/** Publishes the metrics of an outbox, under the same names in every host. */
@NullMarked
public final class MicrometerMetrics implements DispatchObserver {

    /** For all gauges together, because they share a scrape with the application's own metrics. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

    private final MeterRegistry registry;
    private final BackgroundRead<GaugeValues> values;
    private final InstantSource clock;
    private final AtomicLong lastPoll = new AtomicLong();
    private final Timer commitToSent;
    private final Counter uncertain;
    private final Counter captured;
    private final Counter unmatchedEvents;

    /** Registers the meters. Bounces are counted in the store, because any process may record them. */
    public MicrometerMetrics(
            MeterRegistry registry, RuntimeHealth health, BounceRepository bounces, InstantSource clock) {
        this.registry = registry;
        this.clock = clock;
        values = new BackgroundRead<>(() -> GaugeValues.read(health, bounces), LONGEST_WAIT);
        commitToSent = Timer.builder("bookpost.mail.commit.to.sent")
                .publishPercentileHistogram()
                .minimumExpectedValue(Duration.ofMillis(1))
                .maximumExpectedValue(Duration.ofHours(1))
                .register(registry);
        uncertain = registry.counter("bookpost.mails.uncertain"); // from 0 on, or the first one would raise no alert
        captured = registry.counter("bookpost.mails.captured");
        unmatchedEvents = registry.counter("bookpost.events.unmatched");
        Gauge.builder(
                        "bookpost.last.poll.timestamp.seconds",
                        () -> Math.max(lastPoll.get(), health.lastIdlePoll().getEpochSecond()))
                .register(registry);
        Gauge.builder(
                        "bookpost.dispatcher.stalled",
                        () -> read().filter(GaugeValues::isStalled).isPresent() ? 1 : 0)
                .register(registry);
        addGauge("bookpost.outbox.mails", Tags.of("state", "pending"), Stats::pending);
        addGauge("bookpost.outbox.mails", Tags.of("state", "due"), Stats::due);
        addGauge("bookpost.outbox.mails", Tags.of("state", "sending"), Stats::sending);
        addGauge("bookpost.outbox.mails", Tags.of("state", "published"), Stats::published);
        addGauge("bookpost.outbox.mails", Tags.of("state", "dead"), Stats::dead);
        addGauge("bookpost.outbox.oldest.due.seconds", Tags.empty(), Stats::oldestDueSeconds);
        Gauge.builder(
                        "bookpost.outbox.delayed",
                        () -> read().flatMap(GaugeValues::delayed)
                                .map(now -> (double) now.count())
                                .orElse(Double.NaN))
                .register(registry);
        addGauge("bookpost.outbox.paused", Tags.empty(), now -> now.paused() ? 1 : 0);
        addGauge("bookpost.relay.up", Tags.empty(), now -> now.relay().state().isUp() ? 1 : 0);
        addGauge("bookpost.relay.throttled", Tags.empty(), now -> now.relay().state() == RelayState.THROTTLED ? 1 : 0);
        addProviderGauges("primary", false);
        addProviderGauges("fallback", true);
        for (BounceType type : GaugeValues.BOUNCE_TYPES) {
            Gauge.builder(
                            "bookpost.bounces",
                            () -> read().map(now -> now.bounces().get(type))
                                    .map(Integer::doubleValue)
                                    .orElse(Double.NaN))
                    .tags("type", type.label())
                    .register(registry);
        }
    }

    /** The values are NaN while no dispatcher reports such a provider. A fallback is up until it is seen to fail. */
    private void addProviderGauges(String role, boolean isFallback) {
        Map<String, Predicate<ProviderStatus>> gauges = Map.of(
                "bookpost.provider.up",
                status -> status.state().isUp() || status.state() == RelayState.UNKNOWN,
                "bookpost.provider.active",
                ProviderStatus::active);
        gauges.forEach((name, holds) -> Gauge.builder(
                        name,
                        () -> read().stream()
                                .flatMap(now -> now.providers().stream())
                                .filter(status -> status.fallback() == isFallback)
                                .mapToDouble(status -> holds.test(status) ? 1 : 0)
                                .findFirst()
                                .orElse(Double.NaN))
                .tags("role", role)
                .register(registry));
    }

    /** The value is NaN while the store cannot be read. */
    private void addGauge(String name, Tags tags, ToDoubleFunction<Stats> value) {
        Gauge.builder(
                        name,
                        () -> read().map(GaugeValues::stats)
                                .map(value::applyAsDouble)
                                .orElse(Double.NaN))
                .tags(tags)
                .register(registry);
    }

    private Optional<GaugeValues> read() {
        return values.get().value();
    }

    @Override
    public void claimed(Collection<Mail> mails, Duration time) {
        registry.timer("bookpost.claim").record(time);
        lastPoll.set(clock.instant().getEpochSecond());
        mails.forEach(this::countIfFinished);
    }

    @Override
    public void attempted(SendOutcome outcome) {
        String name = Captures.isCapture(outcome)
                ? "captured"
                : outcome.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        registry.counter("bookpost.mail.attempts", "outcome", name).increment();
    }

    @Override
    public void settled(Collection<Mail> mails, Duration time) {
        registry.timer("bookpost.settle").record(time);
        mails.forEach(this::countIfFinished);
    }

    @Override
    public void unmatchedEvent() {
        unmatchedEvents.increment();
    }

    private void countIfFinished(Mail mail) {
        MailState state = mail.progress().state();
        if (state == MailState.SENDING || state == MailState.PENDING || state == MailState.PUBLISHED) {
            return;
        }
        registry.counter("bookpost.mails.finished", "kind", mail.kind(), "outcome", state.name())
                .increment();
        if (state == MailState.SENT) {
            Duration delay = Duration.between(mail.dueAt(), clock.instant());
            commitToSent.record(delay.isNegative() ? Duration.ZERO : delay); // the database has its own clock
        }
        if (Captures.wasCaptured(mail)) {
            captured.increment();
        }
        if (state == MailState.DEAD) {
            String reason = mail.progress().reason().name();
            registry.counter("bookpost.mails.dead", "kind", mail.kind(), "reason", reason)
                    .increment();
        }
        if (mail.progress().uncertain()) {
            uncertain.increment();
        }
    }
}
