package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.alerts.AlertChecks;
import dev.bookpost.application.outbox.alerts.AlertPoster;
import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.origins.OriginClaims;
import dev.bookpost.application.outbox.runtime.AlertingProcess;
import dev.bookpost.application.outbox.runtime.WorkTracker;
import dev.bookpost.application.outbox.runtime.WrittenEmails;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.origins.SenderSetup;
import dev.bookpost.domain.outbox.store.ClaimSource;
import java.time.Duration;
import java.util.List;

/**
 * A process with the runtime's own scheduling. Unlike in {@link Simulation}, a round or an alert check runs only when the dispatcher
 * or the {@link WorkTracker} asks for it. Sends take no time.
 */
final class SimulatedProcess {
    private static final Duration ROUND_TIME = Duration.ofMillis(4);

    final WorkTracker work;

    private final Simulation simulation;
    private final AlertChecks checks;
    private final DispatchRounds rounds;
    private long wakeUps;
    private boolean hasExited;

    /** Starts it now. Without a gateway, it only checks for alerts. */
    SimulatedProcess(Simulation simulation, Duration poll, MailGateway gateway) {
        this(simulation, poll, gateway, Setups.PRODUCTION);
    }

    SimulatedProcess(Simulation simulation, Duration poll, MailGateway gateway, SenderSetup setup) {
        this.simulation = simulation;
        SimulatedStore store = simulation.store;
        DispatcherSettings usual = DispatcherSettings.DEFAULT;
        work = new WorkTracker(store, poll);
        checks = new AlertChecks(
                store,
                () -> false,
                new AlertPoster(
                        text -> simulation.alerts.add(new Simulation.Alert(simulation.now(), text)), store::now),
                AlertingProcess.endExpired(store, work::onWritten),
                poll,
                store::now);
        OriginClaims claims = new OriginClaims(store, ClaimSource.QUEUE, () -> setup, false, store::now);
        rounds = gateway == null
                ? null
                : new DispatchRounds(
                        claims,
                        new FailurePolicy.Setup(simulation.rules, simulation.retryFor),
                        new DispatcherSettings(
                                usual.senders(), usual.batch(), poll, usual.sendDeadline(), usual.margin()),
                        new WrittenEmails(work::onWritten, new DispatchObserver() {}),
                        Providers.unnamed(gateway).claimingFrom(claims),
                        new DispatchRounds.Environment(
                                () -> simulation.now().toNanos(),
                                store::now,
                                Runnable::run,
                                () -> {},
                                work::checkIdle));
        work.start(
                rounds == null
                        ? List.of()
                        : List.of(new WorkTracker.Worker(rounds::hasWork, rounds::isInTrouble, this::wakeUp)),
                checks);
        work.onCommit();
        checkAlerts();
    }

    /** Ends it without a last heartbeat. */
    void kill() {
        hasExited = true;
    }

    void exit() {
        hasExited = true;
        work.stop();
        checks.close();
        rounds.stop();
        rounds.run();
        rounds.end();
        checks.afterLastSend();
    }

    private void checkAlerts() {
        if (work.isAlertCheckDue()) {
            work.checkAlerts();
        }
        if (!hasExited) {
            simulation.at(simulation.now().plusSeconds(5), this::checkAlerts);
        }
    }

    private void wakeUp() {
        rounds.onCommit();
        runRoundIn(0);
    }

    private void runRoundIn(long nanos) {
        long wakeUp = ++wakeUps;
        simulation.at(simulation.now().plus(ROUND_TIME).plusNanos(nanos), () -> {
            if (wakeUp == wakeUps && !hasExited) {
                runRound();
            }
        });
    }

    private void runRound() {
        boolean runsAgain = rounds.run();
        ProviderLane lane = rounds.lanes().active();
        for (ClaimedEmail email = lane.queue().poll();
                email != null;
                email = lane.queue().poll()) {
            rounds.add(lane.send().send(email));
            lane.queue().finish(email);
            runsAgain = true;
        }
        runRoundIn(runsAgain ? 0 : rounds.nextWait());
    }
}
