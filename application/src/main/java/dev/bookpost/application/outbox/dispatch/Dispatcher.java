package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.runtime.ThreadLoop;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the three use cases of the outbox. One thread runs {@link ClaimEmailsUseCase} and
 * {@link SettleEmailsUseCase}, and a few run {@link SendEmailUseCase}. At full speed, settling gets a thread of its
 * own. Any number of processes may do this at once.
 */
public final class Dispatcher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);
    private static final Duration TIME_TO_SETTLE = Duration.ofSeconds(3);

    private final DispatcherSettings settings;
    private final DispatchRounds rounds;
    private final ProviderLanes lanes;
    private final DispatchSchedule schedule;
    private final ExecutorService settler = new ThreadPoolExecutor(
            0, 1, 30, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("outbox-settler").factory());
    private final Thread thread = Thread.ofPlatform().daemon().name("outbox").unstarted(this::run);
    private volatile boolean closed;

    /**
     * @param retryFor how long refused emails are retried, or null to count their attempts
     * @param isIdle is asked before a claim that follows an empty one; true skips it. See {@link OutboxStore#isIdle}
     */
    public Dispatcher(
            OutboxTransactions transactions, MailRules rules, Duration retryFor, DispatcherSettings settings,
            DispatchObserver observer, Providers providers, BooleanSupplier isIdle, InstantSource clock) {
        this(transactions, rules, retryFor, settings, observer, providers, isIdle, clock, System::nanoTime);
    }

    /** Takes the monotonic clock that leases and pauses run on. */
    Dispatcher(
            OutboxTransactions transactions, MailRules rules, Duration retryFor, DispatcherSettings settings,
            DispatchObserver observer, Providers providers, BooleanSupplier isIdle, InstantSource clock,
            LongSupplier nanoTime) {
        settings.requireShorterThan(rules.leaseLength());
        this.settings = settings;
        rounds = new DispatchRounds(
                transactions, new FailurePolicy.Setup(rules, retryFor), settings, observer, providers,
                new DispatchRounds.Environment(nanoTime, clock, settler, this::gatherCommits, isIdle));
        lanes = rounds.lanes();
        schedule = rounds.schedule();
    }

    public void start() {
        // Platform threads, so that sending does not wait for the application's own virtual ones.
        ThreadFactory senders = Thread.ofPlatform().daemon().name("outbox-sender-", 1).factory();
        for (ProviderLane lane : lanes.all()) {
            lane.queue().startWorkers(() -> startSender(senders, lane));
        }
        schedule.restart();
        thread.start();
    }

    private boolean startSender(ThreadFactory senders, ProviderLane lane) {
        try {
            senders.newThread(() -> repeat(() -> sendNext(lane))).start();
            return true;
        } catch (OutOfMemoryError e) {
            return false; // the queue asks again at the next round
        }
    }

    /** To be called after a commit that enqueued mails; without it they wait for the next poll. */
    public void wakeUp() {
        rounds.onCommit();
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
        return !closed && schedule.isStalled() && !rounds.isWaitingForMailServer();
    }

    /** Whether it holds results that it could not write. Ending the process now would send those emails again. */
    public boolean hasUnwrittenResults() {
        return rounds.hasUnwrittenResults();
    }

    /** Whether it knows of an email that is due, in flight or not written yet. It does not ask the database. */
    public boolean hasWork() {
        return rounds.hasWork();
    }

    /** Whether it cannot use the database, or has reported a problem with its provider. */
    public boolean isInTrouble() {
        return rounds.isInTrouble();
    }

    /** Whether it has been started, and its thread has not ended. */
    public boolean isAlive() {
        return thread.isAlive();
    }

    /** Finishes the sends under way and gives back the other mails. */
    @Override
    public void close() {
        rounds.stop();
        closed = true;
        LockSupport.unpark(thread);
        try {
            if (thread.isAlive()) {
                thread.join(settings.deadlineWithMargin().plus(TIME_TO_SETTLE));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // what is left counts as lost when its lease ends
        }
        lanes.all().forEach(lane -> lane.queue().close());
        if (rounds.hasWork()) { // otherwise it ends by itself, after giving back what a slow claim may still find
            thread.interrupt();
        }
    }

    private void run() {
        repeat(this::runRound);
        settler.shutdown(); // a write that has started finishes on its own
        rounds.end();
    }

    private boolean runRound() {
        if (isDone()) {
            return false;
        }
        if (!rounds.run() && !isDone()) {
            LockSupport.parkNanos(rounds.nextWait());
        }
        return true;
    }

    private boolean isDone() {
        return closed && (!rounds.hasUnsettled() || thread.isInterrupted());
    }

    private static void repeat(Callable<Boolean> step) {
        ThreadLoop.repeat(step, error -> log.error("A thread of the outbox failed, and continues", error));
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

    /** A method of its own, so that an idle sender does not keep its last email in memory. */
    private boolean sendNext(ProviderLane lane) throws InterruptedException {
        SendQueue queue = lane.queue();
        ClaimedEmail email = queue.take();
        if (email == null) {
            return false;
        }
        try {
            lane.send().sendWithSiblings(email).forEach(rounds::add);
        } finally {
            queue.finish(email);
        }
        Thread.interrupted(); // a gateway may leave the flag set, which must not end this sender
        schedule.onProgress();
        if (rounds.isWaitingFor(email)) {
            LockSupport.unpark(thread);
        }
        return true;
    }
}
