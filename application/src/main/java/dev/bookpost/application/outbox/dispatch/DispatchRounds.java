package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a {@link Dispatcher}'s workers supplied with emails, and writes their results to the database. One call of
 * {@link #run} is a round.
 *
 * <p>For example, 50 emails are due, with the default batch of 20 and four workers. The first round claims 20 and puts
 * them in the {@link SendQueue}, from which the workers take four. The second claims 20 more. The third claims nothing,
 * because more than a batch is waiting, and any more would delay a password reset that is queued next. Each worker
 * hands its result to {@link #add}, and a later round settles it, which means that it stores the email as sent, dead or
 * due for a retry. Once 20 or fewer are waiting, a round claims the last ten.
 *
 * <p>Suppose instead that the first email finds the mail server unreachable. The next round gives the waiting emails
 * back to the database, and none is claimed until the pause is over.
 *
 * <p>So a round does these things in order. It gives back the emails that cannot start, settles results, renews the
 * leases of slow sends, reports its state for operators, wakes held emails, and claims.
 *
 * <p>If the workers finish a batch within 50 ms, they would run out of emails while a round settles. Up to three
 * batches then wait instead of two, and results are written on a second thread, with a second database connection.
 *
 * <p>Only one thread may run rounds. The caller supplies the threads and clocks, and waits between rounds, so a
 * simulation can drive this class.
 */
@NullMarked
final class DispatchRounds {

    /** Log filters know this name. */
    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);

    private static final Duration BUSY_DOMAIN_DELAY = Duration.ofSeconds(1);

    /**
     * How the rounds use time and threads, and when they may rest.
     *
     * @param clock monotonic, in nanoseconds; the only clock that sending reads, besides the database's
     * @param wallClock dates the reports for operators
     * @param settler writes results while the workers are too fast for one thread to keep up with
     * @param afterPartialBatch may wait for more commits, so that one claim serves many
     * @param isIdle finds out cheaply that a claim would find nothing
     */
    record Environment(
            LongSupplier clock,
            InstantSource wallClock,
            Executor settler,
            Runnable afterPartialBatch,
            BooleanSupplier isIdle) {}

    /** Whether this dispatcher has work. It assumes so until a claim or an idle check has shown otherwise. */
    private enum Work {
        NONE,
        EXPECTED,
        /** A commit has come since the round began, so that round's empty claim proves nothing. */
        COMMITTED
    }

    private final OutboxTransactions transactions;
    private final ClaimEmailsUseCase claim;
    private final ProviderLanes lanes;
    private final SettleEmailsUseCase settle;
    private final DispatcherSettings settings;
    private final Duration renewWhenLeft;
    private final DispatchSchedule schedule;
    private final IdleSleep sleep;
    private final RelayReports reports;
    private final Settlements settlements;
    private final OutageLog outageLog;
    private final SideTask renewal;
    private final SideTask reporting;
    private final SideTask idleCheck;
    private final SideTask waking;
    private final Runnable afterPartialBatch;
    private final BooleanSupplier isIdle;
    private final InstantSource wallClock;
    private final LongSupplier clock;
    private final MemoryBudget budget = new MemoryBudget(Runtime.getRuntime().maxMemory());
    private final BlockingQueue<SendResult> results = new LinkedBlockingQueue<>();
    private final AtomicReference<Work> work = new AtomicReference<>(Work.EXPECTED);
    private volatile List<ClaimedEmail> lastAbandoned = List.of();
    private volatile boolean hasUnsettled;
    private volatile boolean closed;
    private boolean lastBatchWasFull;
    private boolean lastBatchWasEmpty;
    private IdleSleep.PollResult pollResult = IdleSleep.PollResult.MAYBE_DUE;

    DispatchRounds(
            OutboxTransactions transactions,
            FailurePolicy.Setup setup,
            DispatcherSettings settings,
            DispatchObserver observer,
            Providers providers,
            Environment environment) {
        clock = environment.clock();
        MailRules rules = setup.rules();
        this.settings = settings;
        this.transactions = transactions;
        claim = new ClaimEmailsUseCase(transactions, providers.claims(), rules, observer, () -> budget, clock);
        lanes = new ProviderLanes(providers, setup, settings, observer, clock);
        settle = new SettleEmailsUseCase(transactions, observer, clock);
        settlements = new Settlements(settle, this::forget, environment.settler());
        schedule = new DispatchSchedule(settings, clock);
        sleep = new IdleSleep(settings, clock);
        reports = new RelayReports(transactions, lanes, schedule.longestPoll(), clock);
        renewWhenLeft = rules.leaseLength().plus(settings.margin()).dividedBy(2);
        outageLog = new OutageLog(
                e -> log.warn("Could not read or write the outbox. Retrying until it is available", e), clock);
        renewal = new SideTask("renew leases", clock);
        reporting = new SideTask("report the sending state", clock);
        waking = new SideTask("wake held emails", clock);
        idleCheck = new SideTask("check whether the outbox is idle", clock);
        afterPartialBatch = environment.afterPartialBatch();
        isIdle = environment.isIdle();
        wallClock = environment.wallClock();
    }

    ProviderLanes lanes() {
        return lanes;
    }

    DispatchSchedule schedule() {
        return schedule;
    }

    /** Runs one round, and returns whether more emails may be due. */
    boolean run() {
        schedule.onRoundStart();
        try {
            beginRound();
            boolean moreMayBeDue = settleAndClaim();
            moreMayBeDue |= restIfQuiet();
            schedule.onRoundEnd(false);
            if (outageLog.onSuccess()) {
                log.info("The outbox can be read and written again");
            }
            return moreMayBeDue;
        } catch (RuntimeException | Error e) {
            schedule.onRoundEnd(true);
            sleep.onActivity();
            outageLog.onFailure(e);
            return false;
        }
    }

    /** Returns how many nanoseconds to wait for the next round, unless something happens sooner. */
    long nextWait() {
        return sleep.limit(schedule.nextWait(hasUnsettled(), !results.isEmpty()));
    }

    /** Notes a commit that enqueued emails. Any thread may call it. */
    void onCommit() {
        work.set(Work.COMMITTED);
        schedule.onCommit();
    }

    /** Whether an email may be due, in flight or not written yet. Any thread may call it. */
    boolean hasWork() {
        return work.get() != Work.NONE;
    }

    /** Whether it cannot use the database, or has reported a problem. Any thread may call it. */
    boolean isInTrouble() {
        return schedule.isFailing() || reporting.hasFailed() || reports.hasProblem();
    }

    /** Takes a result from a worker's thread. */
    void add(SendResult result) {
        results.add(result);
    }

    /** Whether a round has work to do now that this email's worker is free. Any thread may call it. */
    boolean isWaitingFor(ClaimedEmail email) {
        return lanes.of(email).queue().room() > 0 || lastAbandoned.contains(email);
    }

    /** Any thread may call it. */
    boolean hasUnwrittenResults() {
        return !results.isEmpty() || hasUnsettled;
    }

    /** Any thread may call it. */
    boolean isWaitingForMailServer() {
        return lanes.active().isWaitingForProvider();
    }

    /** Whether any claimed email is not settled yet. */
    boolean hasUnsettled() {
        return lanes.all().stream().anyMatch(lane -> !lane.unsettled().isEmpty());
    }

    /** From now on, rounds only settle and give back emails. Any thread may call it. */
    void stop() {
        lanes.all().forEach(lane -> lane.send().stop());
        settle.stop();
        closed = true;
    }

    /** Call it after the last round. */
    void end() {
        if (!schedule.isFailing()) {
            reporting.run(reports::end);
        }
    }

    private void beginRound() {
        if (sleep.onRoundStart(work.compareAndSet(Work.COMMITTED, Work.EXPECTED))) {
            readNextDueTime(); // before the poll, which then finds whatever has become due meanwhile
        }
        pollResult = IdleSleep.PollResult.MAYBE_DUE;
    }

    private void readNextDueTime() {
        sleep.setTimeUntilDue(transactions.call(OutboxRepository::timeUntilNextDue));
    }

    /** Returns whether another round must come first, for an email that became due while the next due time was read. */
    private boolean restIfQuiet() {
        boolean hasFoundNothing = pollResult != IdleSleep.PollResult.MAYBE_DUE;
        if (hasFoundNothing && !hasUnsettled()) {
            work.compareAndSet(Work.EXPECTED, Work.NONE);
        }
        if (!hasFoundNothing || hasUnsettled() || mustKeepTrying()) {
            sleep.onActivity();
        } else if (sleep.isAllowedAfter(pollResult)) {
            if (!sleep.knowsDueTime()) {
                readNextDueTime();
                // The report must last through the rest, and an operator's request must not wait for the next poll.
                reports.forceNextExchange();
                return true;
            }
            sleep.begin();
        }
        return false;
    }

    private boolean mustKeepTrying() {
        return lanes.hasPause() || isInTrouble() || claim.wasRefusedRecently();
    }

    private boolean settleAndClaim() {
        lanes.all().forEach(this::releaseBlocked);
        forgetAbandoned();
        try {
            settleResults();
        } finally {
            hasUnsettled = !settlements.isEmpty();
            renewal.run(this::renewLeases);
            reporting.run(() -> reports.exchange(wallClock.instant(), sleep.knowsDueTime()));
        }
        if (isWaitingForMailServer()) {
            schedule.onProgress();
        }
        // While many results cannot be written, sending more would only put more emails at risk of being repeated.
        if (closed || lanes.demand().lane().send().isPaused() || settle.rejectedResults() >= settings.batch()) {
            return false;
        }
        AtomicBoolean hasMoreToWake = new AtomicBoolean();
        if (lanes.demand().emails() > 0) { // only ahead of a claim, because they may have to be held again
            waking.run(
                    () -> hasMoreToWake.set(lanes.held().wakeNext(transactions, settings.batch(), clock.getAsLong())));
        }
        if (hasNothingToClaim()) {
            pollResult = IdleSleep.PollResult.NONE_DUE;
            schedule.onProgress();
            return hasMoreToWake.get();
        }
        claimAbandoned();
        return claimDue() || hasMoreToWake.get();
    }

    /** If the check fails, the claim shows whether the outbox is unavailable. */
    private boolean hasNothingToClaim() {
        AtomicBoolean answer = new AtomicBoolean();
        if (lastBatchWasEmpty && !hasUnsettled() && !schedule.isFailing()) {
            idleCheck.run(() -> answer.set(isIdle.getAsBoolean()));
        }
        return answer.get();
    }

    private boolean claimDue() {
        ProviderLanes.Demand demand = lanes.demand();
        SendQueue queue = demand.lane().queue();
        int wanted = demand.emails();
        if (wanted == 0) {
            return false;
        }
        ClaimEmailsUseCase.Batch batch = claim.claimDue(wanted, queue.busyDomains(), lanes.assignTo(demand.lane()));
        lastBatchWasFull = batch.found() == wanted;
        lastBatchWasEmpty = batch.found() == 0;
        if (lastBatchWasEmpty) {
            pollResult = IdleSleep.PollResult.NONE_CLAIMED;
        }
        List<ClaimedEmail> claimed = new ArrayList<>(batch.leased());
        try {
            if (lastBatchWasFull && demand.lane().status().pauseCause() == null) { // a probe is a single email
                claimFurtherSiblings(claimed, demand.lane());
            }
        } finally {
            assignToLanes(claimed)
                    .forEach((lane, emails) -> lane.queue().add(Siblings.combine(emails, lane.gateway())));
        }
        if (queue.isEmpty() && !(lastBatchWasEmpty && claim.wasRefusedRecently())) {
            schedule.onProgress(); // there is nothing to send
        }
        if (!lastBatchWasFull) {
            afterPartialBatch.run();
        }
        // Settling may unblock the next email of a group.
        return lastBatchWasFull || !results.isEmpty() || settlements.hasBackgroundWrite();
    }

    /**
     * A slow pace asks for few emails, but the siblings of a message take only one turn. So this doubles the claim, up to a
     * batch, for as long as it ends in siblings of the same message.
     */
    private void claimFurtherSiblings(List<ClaimedEmail> claimed, ProviderLane lane) {
        if (claimed.isEmpty() || claimed.size() >= settings.batch()) {
            return;
        }
        Optional<String> message = Siblings.keyOf(claimed.getLast().mail(), lane.gateway());
        boolean mayHaveMore = message.isPresent();
        while (mayHaveMore && claimed.size() < settings.batch()) {
            int wanted = Math.min(claimed.size(), settings.batch() - claimed.size());
            List<ClaimedEmail> more = claim.claimDue(wanted, lane.queue().busyDomains(), lanes.assignTo(lane))
                    .leased();
            claimed.addAll(more);
            mayHaveMore = more.size() == wanted
                    && message.equals(Siblings.keyOf(more.getLast().mail(), lane.gateway()));
        }
    }

    /** An uncertain email can belong to another provider than the rest of its batch. */
    private Map<ProviderLane, List<ClaimedEmail>> assignToLanes(List<ClaimedEmail> claimed) {
        Map<ProviderLane, List<ClaimedEmail>> byLane = claimed.stream().collect(Collectors.groupingBy(lanes::of));
        byLane.forEach((lane, emails) -> lane.unsettled().addAll(emails));
        if (!claimed.isEmpty()) {
            work.compareAndSet(Work.NONE, Work.EXPECTED);
        }
        return byLane;
    }

    /** Also keeps the leases of results that cannot be written yet, or another process would send those emails again. */
    private void renewLeases() {
        claim.renew(Stream.concat(inFlight(), settlements.unsettled().stream())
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
        emails.stream()
                .flatMap(email -> email.withSiblings().stream())
                .forEach(email -> results.add(lanes.of(email).send().release(email, delay)));
    }

    private void settleResults() {
        SendQueue queue = lanes.active().queue();
        // After a failure, the results must be written before anything more is claimed.
        boolean isDraining = !closed && !schedule.isFailing() && (queue.room() == 0 || lastBatchWasFull);
        if (!schedule.shouldSettle(isDraining && !isAbandonedEmailDone(), results.size())) {
            return;
        }
        if (isDraining && queue.isFast()) {
            settlements.writeInBackground(results); // the workers would run out of emails meanwhile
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
        boolean seesAll = budget.maxBytes() == Integer.MAX_VALUE;
        Set<UUID> own = unsettled().stream().map(email -> email.mail().id()).collect(Collectors.toSet());
        ClaimEmailsUseCase.Batch batch = claim.claimAbandoned(own, lanes.assignTo(lanes.target()));
        lastAbandoned = batch.leased();
        assignToLanes(batch.leased()).forEach((lane, emails) -> emails.forEach(lane.queue()::addFirst));
        if (batch.found() == 0 && seesAll) {
            schedule.postponeAbandoned();
        }
    }

    /** Whether the next abandoned email is only waiting for a result to be written. */
    private boolean isAbandonedEmailDone() {
        return !lastAbandoned.isEmpty() && results.stream().anyMatch(result -> lastAbandoned.contains(result.claim()));
    }

    private List<ClaimedEmail> unsettled() {
        return lanes.all().stream().flatMap(lane -> lane.unsettled().stream()).toList();
    }

    private Stream<ClaimedEmail> inFlight() {
        return lanes.all().stream()
                .flatMap(lane -> lane.queue().inFlight().stream())
                .flatMap(email -> email.withSiblings().stream());
    }

    /**
     * Forgets emails that will never be settled, because an error lost them on the way or their gateway hangs. Their
     * leases have run out, so they are claimed again as abandoned.
     */
    private void forgetAbandoned() {
        Set<ClaimedEmail> abandoned = unsettled().stream()
                .filter(email -> !email.lease().lastsAnother(Duration.ZERO))
                .collect(Collectors.toCollection(HashSet::new));
        if (!abandoned.isEmpty()) { // in the order in which an email passes through them
            inFlight().forEach(abandoned::remove);
            results.forEach(result -> abandoned.remove(result.claim()));
            settlements.unsettled().forEach(abandoned::remove);
            abandoned.forEach(this::forget);
        }
        if (!hasUnsettled()) {
            budget.clear();
            lastAbandoned = List.of();
        }
    }

    private void forget(ClaimedEmail email) {
        if (lanes.of(email).unsettled().remove(email)) {
            budget.release(email.reservedBytes());
        }
        if (lastAbandoned.contains(email)) {
            lastAbandoned = List.of();
        }
    }
}
