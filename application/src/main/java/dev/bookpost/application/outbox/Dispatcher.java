package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.OutboxTransactions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules the three use cases of the outbox. One thread runs {@link ClaimEmailsUseCase} and
 * {@link SettleEmailsUseCase}, and a few run {@link SendEmailUseCase}. At full speed, settling gets a thread of its
 * own. Any number of processes may do this at once.
 */
public final class Dispatcher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Dispatcher.class);
    private static final Duration STUCK_AFTER = Duration.ofSeconds(20);
    private static final Duration BUSY_POLL = Duration.ofMillis(500);
    private static final Duration BUSY_DOMAIN_DELAY = Duration.ofSeconds(1);
    private static final Duration GATHER_TIME = Duration.ofMillis(50);
    private static final Duration SETTLE_INTERVAL = Duration.ofMillis(50);
    private static final int BURST_THRESHOLD = 3;
    private static final Duration TIME_TO_SETTLE = Duration.ofSeconds(3);

    private final ClaimEmailsUseCase claim;
    private final SendEmailUseCase send;
    private final DispatcherSettings settings;
    private final Duration renewWhenLeft;
    private final SendQueue queue;
    private final RelayReports reports;
    private final BlockingQueue<SendResult> results = new LinkedBlockingQueue<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("outbox").unstarted(this::run);
    private final AtomicInteger recentCommits = new AtomicInteger();
    private volatile boolean closed;
    private volatile OptionalLong roundStart = OptionalLong.empty();

    // Used only by the dispatcher thread:
    private final Set<ClaimedEmail> held = new HashSet<>();
    private final Settlements settlements;
    private List<ClaimedEmail> lastAbandoned = List.of();
    private long nextLookForLostMails;
    private long settledAt = System.nanoTime();
    private long commitsCountedSince = System.nanoTime();
    private boolean lastBatchWasFull;
    private boolean databaseFailed;

    public Dispatcher(
            OutboxTransactions transactions, MailGateway gateway, MailRules rules, DispatcherSettings settings,
            DispatchObserver observer) {
        settings.requireShorterThan(rules.leaseLength());
        this.settings = settings;
        claim = new ClaimEmailsUseCase(transactions, gateway, rules, observer);
        send = new SendEmailUseCase(gateway, rules, settings, observer);
        settlements = new Settlements(new SettleEmailsUseCase(transactions, observer), held::remove);
        queue = new SendQueue(settings, send.pacer(), System::nanoTime);
        reports = new RelayReports(transactions, send.health());
        renewWhenLeft = rules.leaseLength().plus(settings.margin()).dividedBy(2);
    }

    public void start() {
        // Platform threads: before JDK 24 the mail client's synchronized methods pin virtual ones.
        Thread.Builder senders = Thread.ofPlatform().daemon().name("outbox-sender-", 1);
        for (int i = 0; i < queue.maxConnections(); i++) {
            senders.start(this::sendUntilClosed);
        }
        waitBeforeLostMails();
        thread.start();
    }

    /** To be called after a commit that enqueued mails; without it they wait for the next poll. */
    public void wakeUp() {
        recentCommits.incrementAndGet();
        LockSupport.unpark(thread);
    }

    /** Whether a call to the database has been blocking this dispatcher for too long. Meant for health checks. */
    public boolean isStuck() {
        OptionalLong start = roundStart;
        return start.isPresent() && System.nanoTime() - start.getAsLong() > STUCK_AFTER.toNanos();
    }

    /** Finishes the sends under way and gives back the other mails. */
    @Override
    public void close() {
        send.stop();
        closed = true;
        wakeUp();
        try {
            if (thread.isAlive()) {
                thread.join(settings.deadlineWithMargin().plus(TIME_TO_SETTLE));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // what is left counts as lost when its lease ends
        }
        queue.close();
        thread.interrupt();
    }

    private void run() {
        while (!isDone()) {
            boolean moreMayBeDue = false;
            roundStart = OptionalLong.of(System.nanoTime());
            try {
                moreMayBeDue = round();
                databaseFailed = false;
            } catch (RuntimeException | Error e) { // whatever it is, mails must go on
                if (!databaseFailed) { // else the same line every second
                    log.warn("Could not read or write the outbox. Retrying until it is available", e);
                }
                databaseFailed = true;
                waitBeforeLostMails();
            }
            roundStart = OptionalLong.empty();
            if (!moreMayBeDue && !isDone()) {
                waitForNextRound();
            }
        }
        settlements.close();
        if (!databaseFailed) {
            reports.end();
        }
    }

    private boolean isDone() {
        return closed && (held.isEmpty() || thread.isInterrupted());
    }

    private void waitForNextRound() {
        long poll = settings.poll().toNanos();
        if (!held.isEmpty()) { // leases need renewing, however rarely the outbox is polled
            poll = Math.min(poll, BUSY_POLL.toNanos());
        }
        if (!results.isEmpty()) {
            poll = Math.min(poll, SETTLE_INTERVAL.toNanos());
        }
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(poll * 3 / 4, poll * 5 / 4));
    }

    /** In a burst, waits briefly after a partial batch, so that the next claim serves many commits at once. */
    private void gatherCommits() {
        long now = System.nanoTime();
        boolean isBurst = recentCommits.get() >= BURST_THRESHOLD;
        if (isBurst || now - commitsCountedSince > GATHER_TIME.toNanos()) {
            recentCommits.set(0);
            commitsCountedSince = now;
        }
        if (isBurst) {
            try {
                // Sleeps instead of parking, because each new commit unparks this thread and would end the wait.
                Thread.sleep(GATHER_TIME);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            LockSupport.unpark(thread); // in case the sleep used up a wake-up
        }
    }

    /** Returns whether more emails may be due. */
    private boolean round() {
        Set<String> busyDomains = queue.busyDomains();
        releaseBlocked(busyDomains);
        settleResults();
        claim.renew(queue.inFlight().stream().filter(email -> !email.lease().lastsAnother(renewWhenLeft)).toList());
        reports.exchange(send.report(queue.slowSends()));
        if (closed || send.isPaused()) {
            return false;
        }
        claimAbandoned();
        int wanted = wanted();
        if (wanted == 0) {
            return false;
        }
        lastBatchWasFull = enqueue(claim.claimDue(wanted, busyDomains)).found() == wanted;
        if (!lastBatchWasFull) {
            gatherCommits();
        }
        // Settling may unblock the next email of a group.
        return lastBatchWasFull || !results.isEmpty() || settlements.hasBackgroundWrite();
    }

    /** Returns emails that cannot start soon to the outbox, which makes room for others. */
    private void releaseBlocked(Set<String> busyDomains) {
        release(queue.removeIf(email -> !send.mayStart(email)), Duration.ZERO);
        if (!busyDomains.isEmpty()) {
            release(queue.removeIf(email -> busyDomains.contains(email.mail().recipientDomain())), BUSY_DOMAIN_DELAY);
        }
        release(queue.removeExcess(), Duration.ZERO);
        queue.recheck();
    }

    private void release(List<ClaimedEmail> emails, Duration delay) {
        emails.forEach(email -> results.add(send.release(email, delay)));
    }

    private void settleResults() {
        // After a failure, the results must be written before anything more is claimed.
        boolean isDraining = !closed && !databaseFailed && (queue.room() == 0 || lastBatchWasFull);
        boolean hasFewResults = results.size() < 2 * settings.batch(); // a crash would send them again
        if (isDraining && hasFewResults && System.nanoTime() - settledAt < SETTLE_INTERVAL.toNanos()) {
            return; // another round follows, and one transaction then settles more emails
        }
        settledAt = System.nanoTime();
        if (isDraining && queue.isFast()) {
            settlements.writeInBackground(results); // the senders would run out of emails meanwhile
        } else {
            settlements.write(results);
        }
    }

    /** How many due mails to claim. */
    private int wanted() {
        if (send.isProbing()) {
            return held.size() <= queue.slowSends() ? 1 : 0; // a ten-minute wait must not hold up the probe
        }
        return queue.room();
    }

    /** Leaves other processes time to write their results after a database outage. */
    private void waitBeforeLostMails() {
        nextLookForLostMails = System.nanoTime() + settings.margin().toNanos();
    }

    /** One at a time: if an email crashes its process, no other abandoned email loses an attempt with it. */
    private void claimAbandoned() {
        if (lastAbandoned.stream().anyMatch(held::contains) || System.nanoTime() - nextLookForLostMails < 0) {
            return;
        }
        ClaimEmailsUseCase.Batch batch = enqueue(claim.claimAbandoned());
        lastAbandoned = batch.leased();
        if (batch.found() == 0) {
            waitBeforeLostMails();
        }
    }

    private ClaimEmailsUseCase.Batch enqueue(ClaimEmailsUseCase.Batch batch) {
        held.addAll(batch.leased());
        queue.add(batch.leased());
        return batch;
    }

    private void sendUntilClosed() {
        try {
            for (ClaimedEmail email = queue.take(null); email != null; email = queue.take(email)) {
                results.add(send.send(email));
                Thread.interrupted(); // a gateway may leave the flag set, which must not end this sender
                if (queue.room() > 0) {
                    LockSupport.unpark(thread);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
