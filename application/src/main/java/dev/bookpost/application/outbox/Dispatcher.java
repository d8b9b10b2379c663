package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.OutboxRepository;
import dev.bookpost.domain.outbox.OutboxTransactions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the three use cases of the outbox. One thread runs {@link ClaimEmailsUseCase} and
 * {@link SettleEmailsUseCase}, and a few run {@link SendEmailUseCase}. At full speed, settling gets a thread of its
 * own. Any number of processes may do this at once.
 */
public final class Dispatcher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);
    private static final Duration BUSY_DOMAIN_DELAY = Duration.ofSeconds(1);
    private static final Duration TIME_TO_SETTLE = Duration.ofSeconds(3);

    private final ClaimEmailsUseCase claim;
    private final ProviderLanes lanes;
    private final SettleEmailsUseCase settle;
    private final DispatcherSettings settings;
    private final Duration renewWhenLeft;
    private final DispatchSchedule schedule;
    private final int maxAttempts;
    private final RelayReports reports;
    private final BlockingQueue<SendResult> results = new LinkedBlockingQueue<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("outbox").unstarted(this::run);
    private volatile List<ClaimedEmail> lastAbandoned = List.of();
    private volatile boolean hasUnsettled;
    private volatile boolean closed;

    // Used only by the dispatcher thread:
    private final Settlements settlements;
    private final OutageLog outageLog = new OutageLog(
            e -> log.warn("Could not read or write the outbox. Retrying until it is available", e), System::nanoTime);
    private final SideTask renewal = new SideTask("renew leases");
    private final SideTask reporting = new SideTask("report the sending state");
    private boolean lastBatchWasFull;

    public Dispatcher(
            OutboxTransactions transactions, MailGateway gateway, MailRules rules, DispatcherSettings settings,
            DispatchObserver observer) {
        this(transactions, rules, settings, observer, Providers.unnamed(gateway));
    }

    /** Sends through named providers. A fallback needs a store that has {@link OutboxRepository#deliveries}. */
    public Dispatcher(
            OutboxTransactions transactions, MailRules rules, DispatcherSettings settings, DispatchObserver observer,
            Providers providers) {
        settings.requireShorterThan(rules.leaseLength());
        MailGateway gateway = providers.primary().gateway();
        this.settings = settings;
        claim = new ClaimEmailsUseCase(transactions, gateway, rules, observer, () -> MemoryBudget.PROCESS);
        lanes = new ProviderLanes(providers, rules, settings, observer);
        settle = new SettleEmailsUseCase(transactions, observer);
        settlements = new Settlements(settle, this::forget);
        schedule = new DispatchSchedule(settings, System::nanoTime);
        maxAttempts = rules.maxAttempts();
        reports = new RelayReports(transactions, lanes);
        renewWhenLeft = rules.leaseLength().plus(settings.margin()).dividedBy(2);
    }

    public void start() {
        // Platform threads: before JDK 24 the mail client's synchronized methods pin virtual ones.
        Thread.Builder senders = Thread.ofPlatform().daemon().name("outbox-sender-", 1);
        for (ProviderLane lane : lanes.all()) {
            for (int i = 0; i < lane.queue().maxConnections(); i++) {
                senders.start(() -> sendUntilClosed(lane));
            }
        }
        schedule.restart();
        thread.start();
    }

    /** To be called after a commit that enqueued mails; without it they wait for the next poll. */
    public void wakeUp() {
        schedule.onCommit();
        LockSupport.unpark(thread);
    }

    /** Whether a call to the database has been blocking this dispatcher for too long. Meant for health checks. */
    public boolean isStuck() {
        return schedule.isStuck();
    }

    /**
     * Whether this dispatcher has done nothing for a minute, although no send is in flight and no pause explains it. An
     * empty outbox is no reason: finding that out counts as progress.
     */
    public boolean isStalled() {
        return !closed && schedule.isStalled() && !isWaitingForMailServer();
    }

    /** Whether it holds results that it could not write. Ending the process now would send those emails again. */
    public boolean hasUnwrittenResults() {
        return !results.isEmpty() || hasUnsettled;
    }

    private boolean isWaitingForMailServer() {
        return lanes.active().isWaitingForProvider();
    }

    private List<ClaimedEmail> held() {
        return lanes.all().stream().flatMap(lane -> lane.held().stream()).toList();
    }

    /** Finishes the sends under way and gives back the other mails. */
    @Override
    public void close() {
        lanes.all().forEach(lane -> lane.send().stop());
        settle.stop();
        closed = true;
        wakeUp();
        try {
            if (thread.isAlive()) {
                thread.join(settings.deadlineWithMargin().plus(TIME_TO_SETTLE));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // what is left counts as lost when its lease ends
        }
        lanes.all().forEach(lane -> lane.queue().close());
        thread.interrupt();
    }

    private void run() {
        while (!isDone()) {
            boolean moreMayBeDue = false;
            schedule.onRoundStart();
            try {
                moreMayBeDue = round();
                schedule.onRoundEnd(false);
                outageLog.onSuccess();
            } catch (RuntimeException | Error e) { // whatever it is, mails must go on
                outageLog.onFailure(e);
                schedule.onRoundEnd(true);
            }
            if (!moreMayBeDue && !isDone()) {
                LockSupport.parkNanos(schedule.nextWait(!held().isEmpty(), !results.isEmpty()));
            }
        }
        settlements.close();
        held().forEach(this::forget);
        if (!schedule.isFailing()) {
            reporting.run(reports::end);
        }
    }

    private void forget(ClaimedEmail email) {
        if (lanes.of(email).held().remove(email)) {
            MemoryBudget.PROCESS.release(email.reservedBytes());
        }
        if (lastAbandoned.contains(email)) {
            lastAbandoned = List.of();
        }
    }

    private boolean isDone() {
        return closed && (held().isEmpty() || thread.isInterrupted());
    }

    /** In a burst, waits briefly after a partial batch, so that the next claim serves many commits at once. */
    private void gatherCommits() {
        if (schedule.shouldGatherCommits()) {
            try {
                // Sleeps instead of parking, because each new commit unparks this thread and would end the wait.
                Thread.sleep(DispatchSchedule.GATHER_TIME);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            LockSupport.unpark(thread); // in case the sleep used up a wake-up
        }
    }

    /** Returns whether more emails may be due. */
    private boolean round() {
        lanes.all().forEach(this::releaseBlocked);
        try {
            settleResults();
        } finally {
            hasUnsettled = !settlements.isEmpty();
            renewal.run(this::renewLeases);
            reporting.run(reports::exchange);
        }
        if (isWaitingForMailServer()) {
            schedule.onProgress();
        }
        // While many results cannot be written, sending more would only put more emails at risk of being repeated.
        if (closed || lanes.demand().lane().send().isPaused() || settle.rejectedResults() >= settings.batch()) {
            return false;
        }
        claimAbandoned();
        ProviderLanes.Demand demand = lanes.demand();
        SendQueue queue = demand.lane().queue();
        int wanted = demand.emails();
        if (wanted == 0) {
            return false;
        }
        ClaimEmailsUseCase.Batch batch = claim.claimDue(wanted, queue.busyDomains(), assignTo(demand.lane()));
        hold(batch).forEach((lane, emails) -> lane.queue().add(emails));
        if (queue.isEmpty()) {
            schedule.onProgress(); // there is nothing to send
        }
        lastBatchWasFull = batch.found() == wanted;
        if (!lastBatchWasFull) {
            gatherCommits();
        }
        // Settling may unblock the next email of a group.
        return lastBatchWasFull || !results.isEmpty() || settlements.hasBackgroundWrite();
    }

    private ProviderAssignments assignTo(ProviderLane lane) {
        return new ProviderAssignments(lanes.all(), lane, maxAttempts);
    }

    /** An uncertain email can belong to another provider than the rest of its batch. */
    private Map<ProviderLane, List<ClaimedEmail>> hold(ClaimEmailsUseCase.Batch batch) {
        Map<ProviderLane, List<ClaimedEmail>> byLane = batch.leased().stream().collect(Collectors.groupingBy(lanes::of));
        byLane.forEach((lane, emails) -> lane.held().addAll(emails));
        return byLane;
    }

    /** Also keeps the leases of results that cannot be written yet, or another process would send those emails again. */
    private void renewLeases() {
        Stream<ClaimedEmail> inFlight = lanes.all().stream().flatMap(lane -> lane.queue().inFlight().stream());
        claim.renew(Stream.concat(inFlight, settlements.unsettled().stream())
                .filter(email -> !email.lease().lastsAnother(renewWhenLeft))
                .toList());
    }

    /** Returns emails that cannot start soon to the outbox, which makes room for others. */
    private void releaseBlocked(ProviderLane lane) {
        SendQueue queue = lane.queue();
        Set<String> busyDomains = queue.busyDomains();
        release(queue.removeIf(email -> !lane.send().mayStart(email)), Duration.ZERO);
        if (!busyDomains.isEmpty()) {
            release(queue.removeIf(email -> busyDomains.contains(email.mail().recipientDomain())), BUSY_DOMAIN_DELAY);
        }
        release(queue.removeExcess(), Duration.ZERO);
        queue.recheck();
    }

    private void release(List<ClaimedEmail> emails, Duration delay) {
        emails.forEach(email -> results.add(lanes.of(email).send().release(email, delay)));
    }

    private void settleResults() {
        SendQueue queue = lanes.active().queue();
        // After a failure, the results must be written before anything more is claimed.
        boolean isDraining = !closed && !schedule.isFailing() && (queue.room() == 0 || lastBatchWasFull);
        if (!schedule.shouldSettle(isDraining && !isAbandonedEmailDone(), results.size())) {
            return;
        }
        if (isDraining && queue.isFast()) {
            settlements.writeInBackground(results); // the senders would run out of emails meanwhile
        } else {
            settlements.write(results);
        }
    }

    /**
     * One at a time: if an email crashes its process, no other abandoned email loses an attempt with it. It has already
     * waited for a whole lease, so it goes before the emails that are queued.
     */
    private void claimAbandoned() {
        if (!lastAbandoned.isEmpty() || !schedule.shouldLookForAbandoned()) {
            return;
        }
        boolean seesAll = MemoryBudget.PROCESS.maxBytes() == Integer.MAX_VALUE;
        ClaimEmailsUseCase.Batch batch = claim.claimAbandoned(assignTo(lanes.active()));
        lastAbandoned = batch.leased();
        hold(batch).forEach((lane, emails) -> emails.forEach(lane.queue()::addFirst));
        if (batch.found() == 0 && seesAll) {
            schedule.postponeAbandoned();
        }
    }

    /** Whether the next abandoned email is only waiting for a result to be written. */
    private boolean isAbandonedEmailDone() {
        return !lastAbandoned.isEmpty() && results.stream().anyMatch(result -> lastAbandoned.contains(result.claim()));
    }

    private void sendUntilClosed(ProviderLane lane) {
        try {
            while (sendNext(lane)) {
                schedule.onProgress();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A method of its own, so that an idle sender does not keep its last email in memory. */
    private boolean sendNext(ProviderLane lane) throws InterruptedException {
        SendQueue queue = lane.queue();
        ClaimedEmail email = queue.take();
        if (email == null) {
            return false;
        }
        try {
            results.add(lane.send().send(email));
        } finally {
            queue.finish(email);
        }
        Thread.interrupted(); // a gateway may leave the flag set, which must not end this sender
        if (queue.room() > 0 || lastAbandoned.contains(email)) {
            LockSupport.unpark(thread);
        }
        return true;
    }
}
