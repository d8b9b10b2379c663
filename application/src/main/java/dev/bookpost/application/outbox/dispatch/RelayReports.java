package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.writefailures.IsolatedWrites;
import dev.bookpost.application.outbox.writefailures.RowWriteException;
import dev.bookpost.domain.outbox.ProviderStatus;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.health.DispatcherReport;
import dev.bookpost.domain.outbox.health.HeartbeatReply;
import dev.bookpost.domain.outbox.providers.DeliveryRepository.ExhaustedQuota;
import dev.bookpost.domain.outbox.restore.CleanStop;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells operators how the relay is doing, and hears from them when to try it again. */
final class RelayReports {

    private static final Logger log = LoggerFactory.getLogger(RelayReports.class);
    private static final long EVERY = TimeUnit.SECONDS.toNanos(10);

    private static final long DURING_PAUSE = TimeUnit.MILLISECONDS.toNanos(200);

    private final UUID dispatcher = UUID.randomUUID();
    private final OutboxTransactions transactions;
    private final ProviderLanes lanes;
    private final Duration longestPoll;
    private final LongSupplier clock;
    private volatile RelayState told;
    private volatile boolean hasHung;
    private int toldSlowSends;
    private List<ProviderStatus> toldProviders = List.of();
    private long toldAttempts;
    private double toldRate;
    private long toldAt;
    private List<ExhaustedQuota> quotas = List.of();
    private Instant retryAt;

    RelayReports(OutboxTransactions transactions, ProviderLanes lanes, Duration longestPoll, LongSupplier clock) {
        this.longestPoll = longestPoll;
        this.clock = clock;
        this.transactions = transactions;
        this.lanes = lanes;
    }

    /**
     * To be called at each poll; it has something to do on news, during a pause, and every ten seconds.
     *
     * @param mayRest whether the dispatcher may now sleep until its next poll, so that the report must last that long
     */
    void exchange(Instant now, boolean mayRest) {
        lanes.resumeAfterNewSettings();
        DispatcherReport report = lanes.report();
        List<ProviderStatus> providers = lanes.statuses(now);
        RelayState state = report.state();
        // The console estimates from the rate, and emails are lost until a quota in an event is noticed.
        long attempts = lanes.all().stream().mapToLong(lane -> lane.status().attempts()).sum();
        long interval = state == RelayState.THROTTLED || attempts != toldAttempts ? EVERY / 5 : EVERY;
        boolean unchanged = state == told && report.slowSends() == toldSlowSends && providers.equals(toldProviders);
        if (unchanged && clock.getAsLong() - toldAt < (lanes.hasPause() ? DURING_PAUSE : interval)) {
            return;
        }
        // A problem is reported every ten seconds, so that it does not outlive a process that is killed.
        Duration extraLifetime =
                mayRest && state == RelayState.REACHABLE ? longestPoll.minusNanos(EVERY) : Duration.ZERO;
        boolean hasStoppedSending = toldRate > 0 && report.sendsPerSecond() == 0;
        boolean isIdle = unchanged && attempts == toldAttempts && !hasStoppedSending && state == RelayState.REACHABLE;
        if (isIdle && renew(extraLifetime.isPositive() ? extraLifetime : Duration.ZERO)) {
            toldAt = clock.getAsLong();
            return;
        }
        Instant asked = write(report, providers);
        hasHung = false;
        if (told != null && !Objects.equals(asked, retryAt)) {
            lanes.endPauses();
            lanes.held().onResume(asked);
        }
        ReportedQuotas.apply(quotas, asked, lanes);
        if (told != null && told != state) {
            if (state == RelayState.REACHABLE || report.lastError() == null) {
                log.info("The sending state is now {}", state);
            } else {
                log.warn("The sending state is now {}: {}", state, report.lastError());
            }
        }
        logProviders(providers);
        toldProviders = providers;
        told = state;
        toldAttempts = attempts;
        toldSlowSends = report.slowSends();
        toldRate = report.sendsPerSecond();
        toldAt = clock.getAsLong();
        retryAt = asked;
        if (extraLifetime.isPositive()) {
            renew(extraLifetime);
        }
    }

    /** Returns false if a full report is needed instead. */
    private boolean renew(Duration extraLifetime) {
        Optional<HeartbeatReply> reply = transactions.renewHeartbeat(dispatcher, retryAt, extraLifetime);
        hasHung = reply.filter(HeartbeatReply::hasHung).isPresent();
        return reply.isPresent();
    }

    /** Whether the last report named a problem, or hung. The next report must then not wait for the next poll. */
    boolean hasProblem() {
        return hasHung || (told != null && told != RelayState.REACHABLE);
    }

    /** Makes the next exchange happen, however recent the last one was. */
    void forceNextExchange() {
        toldAt = clock.getAsLong() - EVERY;
    }

    /** The sending state is only that of the provider in use. */
    private void logProviders(List<ProviderStatus> providers) {
        if (providers.size() < 2 || toldProviders.isEmpty()) {
            return;
        }
        for (int i = 0; i < providers.size(); i++) {
            ProviderStatus now = providers.get(i);
            String role = now.fallback() ? "fallback" : "primary";
            if (now.state() != toldProviders.get(i).state() && now.lastError() != null) {
                log.warn("The {} provider, {}, is now {}: {}", role, now.name(), now.state(), now.lastError());
            }
            if (now.active() && !toldProviders.get(i).active()) {
                log.info("New emails now go to the {} provider, {}", role, now.name());
            }
        }
    }

    private Instant store(DispatcherReport report, List<ProviderStatus> providers) {
        return transactions.writeHeartbeat(dispatcher, report, outbox -> {
            if (!providers.isEmpty() || !toldProviders.isEmpty()) {
                outbox.deliveries().report(dispatcher, providers);
                quotas = outbox.deliveries().exhaustedQuotas();
            }
        }).retryAt();
    }

    private Instant write(DispatcherReport report, List<ProviderStatus> providers) {
        try {
            return store(report, providers);
        } catch (RuntimeException e) {
            if (report.lastError() == null || !RowWriteException.isTypicalOfRow(e)) {
                throw e;
            }
            DispatcherReport inAscii = new DispatcherReport(
                    report.state(), IsolatedWrites.inAscii(report.lastError()), report.sendsPerSecond(),
                    report.slowSends());
            return store(inAscii, providers);
        }
    }

    /** Or operators would read of the troubles of a process that has ended. */
    void end() {
        store(CleanStop.REPORT, List.of());
    }
}
