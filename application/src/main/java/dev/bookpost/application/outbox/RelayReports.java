package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.DispatcherReport;
import dev.bookpost.domain.outbox.OutboxTransactions;
import dev.bookpost.domain.outbox.RelayState;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells operators how the relay is doing, and hears from them when to try it again. */
final class RelayReports {

    private static final Logger log = LoggerFactory.getLogger(RelayReports.class);
    private static final long EVERY = TimeUnit.SECONDS.toNanos(10);

    private final UUID dispatcher = UUID.randomUUID();
    private final OutboxTransactions transactions;
    private final RelayHealth relay;
    private RelayState told;
    private int toldSlowSends;
    private long toldAt;
    private Instant retryAt;

    RelayReports(OutboxTransactions transactions, RelayHealth relay) {
        this.transactions = transactions;
        this.relay = relay;
    }

    /** To be called at each poll; it has something to do on news, during a pause, and every ten seconds. */
    void exchange(DispatcherReport report) {
        RelayState state = report.state();
        long interval = state == RelayState.THROTTLED ? EVERY / 5 : EVERY; // the console estimates from the rate
        boolean unchanged = state == told && report.slowSends() == toldSlowSends;
        if (unchanged && !relay.isPaused() && System.nanoTime() - toldAt < interval) {
            return;
        }
        Instant asked = write(report);
        if (!Objects.equals(asked, retryAt)) {
            relay.endPause();
        }
        if (told != null && told != state) {
            if (state == RelayState.REACHABLE || report.lastError() == null) {
                log.info("The sending state is now {}", state);
            } else {
                log.warn("The sending state is now {}: {}", state, report.lastError());
            }
        }
        told = state;
        toldSlowSends = report.slowSends();
        toldAt = System.nanoTime();
        retryAt = asked;
    }

    private Instant write(DispatcherReport report) {
        try {
            return transactions.call(outbox -> outbox.report(dispatcher, report));
        } catch (RuntimeException e) {
            if (report.lastError() == null || !IsolatedWrites.isCausedByRow(e)) {
                throw e;
            }
            DispatcherReport inAscii = new DispatcherReport(
                    report.state(), IsolatedWrites.inAscii(report.lastError()), report.sendsPerSecond(),
                    report.slowSends());
            return transactions.call(outbox -> outbox.report(dispatcher, inAscii));
        }
    }

    /** Or operators would read of the troubles of a process that has ended. */
    void end() {
        transactions.call(outbox -> outbox.report(dispatcher, RelayState.UNKNOWN, null));
    }
}
