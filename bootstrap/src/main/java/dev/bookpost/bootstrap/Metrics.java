package dev.bookpost.bootstrap;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.bookpost.application.outbox.DispatchObserver;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.outbox.BounceRepository;
import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailDesk.Stats;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.SendOutcome;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What Prometheus can ask of this process. The log names each mail that is counted as dead. */
final class Metrics implements DispatchObserver {

    private static final Logger log = LoggerFactory.getLogger(Metrics.class);

    final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final AtomicLong lastPoll = registry.gauge("bookpost.last.poll.timestamp.seconds", new AtomicLong());
    private final Timer commitToSent = Timer.builder("bookpost.mail.commit.to.sent")
            .publishPercentileHistogram()
            .minimumExpectedValue(Duration.ofMillis(1))
            .maximumExpectedValue(Duration.ofHours(1))
            .register(registry);
    private final Clock clock;

    /** Its only entry is empty while the database is away. Many who ask at the same time cost one look. */
    private final LoadingCache<Metrics, Optional<Stats>> stats;

    Metrics(Clock clock, Transactions transactions) {
        this.clock = clock;
        stats = Caffeine.newBuilder().expireAfterWrite(Duration.ofSeconds(2)).build(metrics -> look(transactions));
        List.of(new JvmGcMetrics(), new JvmMemoryMetrics(), new JvmThreadMetrics(), new ProcessorMetrics(),
                        new UptimeMetrics())
                .forEach(binder -> binder.bindTo(registry));
        registry.counter("bookpost.mails.uncertain"); // from 0 on, or the first one would raise no alarm
        registry.gauge("bookpost.build.info", Tags.of("version", Main.version()), 1);
        addGauge("bookpost.outbox.mails", Tags.of("state", "pending"), Stats::pending);
        addGauge("bookpost.outbox.mails", Tags.of("state", "due"), Stats::due);
        addGauge("bookpost.outbox.mails", Tags.of("state", "sending"), Stats::sending);
        addGauge("bookpost.outbox.mails", Tags.of("state", "published"), Stats::published);
        addGauge("bookpost.outbox.mails", Tags.of("state", "dead"), Stats::dead);
        addGauge("bookpost.outbox.oldest.due.seconds", Tags.empty(), Stats::oldestDueSeconds);
        addGauge("bookpost.outbox.paused", Tags.empty(), now -> now.paused() ? 1 : 0);
        addGauge("bookpost.relay.up", Tags.empty(), now -> now.relay().state().isUp() ? 1 : 0);
        addGauge("bookpost.relay.throttled", Tags.empty(), now -> now.relay().state() == RelayState.THROTTLED ? 1 : 0);
    }

    /** Read from the database, because the bounces command records them in a process of its own. */
    void addBounceGauges(BounceRepository bounces) {
        for (BounceType type : List.of(BounceType.HARD, BounceType.SOFT, BounceType.COMPLAINT)) {
            addGauge("bookpost.bounces", Tags.of("type", type.label()), now -> bounces.count(type));
        }
    }

    private static Optional<Stats> look(Transactions transactions) {
        try {
            return Optional.of(transactions.call(tx -> tx.mailDesk().stats()));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** All that this process needs: while the relay is away, mails wait. */
    boolean canReadDatabase() {
        return stats.get(this).isPresent();
    }

    private void addGauge(String name, Tags tags, ToDoubleFunction<Stats> value) {
        registry.gauge(name, tags, stats, latest -> value.applyAsDouble(latest.get(this).orElseThrow()));
    }

    @Override
    public void claimed(Collection<Mail> mails, Duration time) {
        registry.timer("bookpost.claim").record(time);
        lastPoll.set(clock.instant().getEpochSecond());
        mails.forEach(this::countIfFinished);
    }

    @Override
    public void attempted(SendOutcome outcome) {
        String name = outcome.getClass().getSimpleName().toLowerCase(Locale.ROOT);
        registry.counter("bookpost.mail.attempts", "outcome", name).increment();
    }

    @Override
    public void settled(Collection<Mail> mails, Duration time) {
        registry.timer("bookpost.settle").record(time);
        mails.forEach(this::countIfFinished);
    }

    private void countIfFinished(Mail mail) {
        MailState state = mail.progress().state();
        if (state == MailState.SENDING || state == MailState.PENDING || state == MailState.PUBLISHED) {
            return;
        }
        registry.counter("bookpost.mails.finished", "kind", mail.kind(), "outcome", state.name()).increment();
        if (state == MailState.SENT) {
            Duration delay = Duration.between(mail.dueAt(), clock.instant());
            commitToSent.record(delay.isNegative() ? Duration.ZERO : delay); // the database has its own clock
        }
        if (state == MailState.DEAD) {
            String reason = mail.progress().reason().name();
            registry.counter("bookpost.mails.dead", "kind", mail.kind(), "reason", reason).increment();
            log.atWarn().addKeyValue("mail", mail.id()).addKeyValue("reference", mail.reference())
                    .log("Email {} about {} is dead: {}", mail.id(), mail.reference(), reason);
        }
        if (mail.progress().uncertain()) {
            registry.counter("bookpost.mails.uncertain").increment();
        }
    }
}
