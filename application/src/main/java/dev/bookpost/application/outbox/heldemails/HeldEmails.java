package dev.bookpost.application.outbox.heldemails;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.store.OutboxRepository;
import dev.bookpost.domain.outbox.store.OutboxTransactions;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.domain.outbox.store.WaitRepository.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides how long a dispatcher's held emails are put back, and wakes them when their failure is over. It is
 * thread-safe.
 *
 * <p>Take 50,000 emails from a blocked sender. A few come back every few minutes to probe, and the others sleep for up
 * to an hour. When a probe is accepted, in any process, they are woken a batch at a time. If one of them is held again,
 * the failure has returned, and the rest stay asleep.
 */
@NullMarked
public class HeldEmails {
    /**
     * The party of the emails that the fallback could not send. Any acceptance by the primary wakes it, together with
     * party 0, which Bookpost 0.6 used.
     */
    public static final int NEEDS_PRIMARY = 1;

    private static final int RESUME_BATCH = 100;
    private static final int BATCHES_ON_RESUME = 100;
    /**
     * A party is woken if its awake emails are this late in coming back. Another process has probably sent them, and
     * may have stopped before it woke the rest.
     */
    private static final Duration PROBES_MISSED_AFTER = Duration.ofMinutes(3);

    /** A party's tried and untried emails have separate schedules, because new emails can have probes of their own. */
    private record ScheduleKey(int party, boolean isUntried) {}

    private final Map<ScheduleKey, SleepSchedule> schedules = new HashMap<>();
    private final WakeRequests requests = new WakeRequests();
    private final Map<Integer, Long> probesExpectedBy = new HashMap<>();
    /**
     * The urgent parties of the senders that have recovered since the last waking. They become requests only at the
     * next one, or a hold that was decided just before the recovery would cancel them.
     */
    private final Set<Integer> recovered = new LinkedHashSet<>();

    private boolean hasMoreUrgent;
    private long roundStartedAt;
    private boolean isResuming;
    private Instant resumedAt = Instant.EPOCH;

    /**
     * Returns the party of a sender's urgent or bulk emails. It is a hash, so two senders can share one. That is
     * harmless: their emails are woken too soon, and are held again.
     */
    public static int partyOf(String sender, boolean isBulk) {
        int party = Math.max(NEEDS_PRIMARY + 1, Math.floorMod(sender.hashCode(), Parties.FIRST_BULK));
        return isBulk ? Parties.FIRST_BULK + party : party;
    }

    /**
     * Returns how long to put back an email that is being held: the given delay if it stays awake, and otherwise
     * longer. It also stops waking the email's party, whose failure is evidently not over.
     *
     * @param delay the time until the email could probe
     */
    public synchronized Duration putBack(int party, boolean isUntried, Instant now, Duration delay) {
        stopWaking(party);
        if (party == Wait.NOT_HELD) {
            return delay;
        }
        probesExpectedBy.merge(
                party, roundStartedAt + delay.plus(PROBES_MISSED_AFTER).toNanos(), Math::max);
        return schedules
                .computeIfAbsent(new ScheduleKey(party, isUntried), key -> new SleepSchedule())
                .putBack(now, delay);
    }

    /** Cancels the request to wake a party. Its emails that are still asleep stay so. */
    public synchronized void stopWaking(int party) {
        requests.remove(party);
    }

    /**
     * Asks to wake a sender's held emails, because its failure may be over.
     *
     * @param hasPrimaryAccepted whether the primary has just accepted an email, which also wakes {@link #NEEDS_PRIMARY}
     */
    public synchronized void onRecovery(String sender, boolean hasPrimaryAccepted) {
        recovered.add(partyOf(sender, false));
        if (hasPrimaryAccepted) {
            requests.add(new Parties(0, NEEDS_PRIMARY));
        }
    }

    /**
     * Whether urgent emails are about to be woken, so that no bulk email may be sent yet. For example, a worker's probe
     * is accepted during a claim. That closes the breakers at once, but the held resets are woken only before the next
     * claim.
     */
    public synchronized boolean hasUrgentToWake() {
        return hasMoreUrgent || schedules.keySet().stream().anyMatch(key -> recovered.contains(key.party()));
    }

    /**
     * Asks to wake up to 10,000 marked emails, whether they are held or wait after a failure that did not count.
     *
     * @param time when an operator chose Retry now, by the database's clock; null if the provider's settings have
     *     changed instead
     */
    public synchronized void onResume(@Nullable Instant time) {
        isResuming = true;
        resumedAt = requireNonNullElse(time, resumedAt);
    }

    /** Returns when an operator last resumed sending while this process ran. */
    public synchronized Instant resumedAt() {
        return resumedAt;
    }

    /**
     * Wakes the next batch of each party that was asked for, and returns whether there are more. The dispatcher calls
     * it before each claim. Bulk emails are woken only after the urgent ones. If waking fails, those emails come back
     * when their sleep ends.
     *
     * @param batch the most that one claim takes. If the failure returns, any more would only have to be put back
     */
    public boolean wakeNext(OutboxTransactions transactions, int batch, long nanoTime) {
        List<Parties> asked;
        int batchesOfAll;
        synchronized (this) {
            roundStartedAt = nanoTime;
            for (int party : recovered) {
                requests.add(Parties.only(party));
                requests.add(Parties.only(Parties.FIRST_BULK + party));
            }
            recovered.clear();
            hasMoreUrgent = false;
            probesExpectedBy.forEach((party, time) -> {
                if (nanoTime - time > 0) {
                    requests.add(Parties.only(party));
                }
            });
            probesExpectedBy.values().removeIf(time -> nanoTime - time > 0);
            asked = requests.take();
            batchesOfAll = isResuming ? BATCHES_ON_RESUME : 0;
            isResuming = false;
        }
        // After Retry now, up to 10,000 emails are woken here in one go. If that were spread over several claims, it
        // would also wake the emails that had just failed again.
        while (batchesOfAll > 0
                && wakeBatch(transactions, new Parties(Wait.NOT_HELD, Integer.MAX_VALUE), RESUME_BATCH)) {
            batchesOfAll--;
        }
        List<Parties> unfinished = new ArrayList<>();
        for (Parties parties : asked) {
            boolean waitsForUrgent = parties.isBulk() && !unfinished.stream().allMatch(Parties::isBulk);
            if (waitsForUrgent || wakeBatch(transactions, parties, batch)) {
                unfinished.add(parties);
            }
        }
        synchronized (this) {
            requests.carryOver(unfinished);
            // The emails that need the primary can all be bulk ones, which must not wait for themselves.
            hasMoreUrgent =
                    unfinished.stream().anyMatch(parties -> !parties.isBulk() && parties.last() > NEEDS_PRIMARY);
            return requests.hasMore();
        }
    }

    /** Wakes one batch, and returns whether it was full, so that more may be asleep. */
    private boolean wakeBatch(OutboxTransactions transactions, Parties parties, int batch) {
        synchronized (this) {
            schedules.keySet().removeIf(key -> parties.contains(key.party()));
        }
        return transactions.call(outbox -> outbox.waits().wake(parties.first(), parties.last(), batch) == batch);
    }

    /**
     * Saves emails together with their new marks. An email whose id is not in {@code marks} keeps the mark that it has.
     */
    public static void save(OutboxRepository outbox, List<Mail> mails, Map<UUID, Wait> marks) {
        if (marks.isEmpty()) {
            outbox.save(mails);
            return;
        }
        WaitRepository waits = outbox.waits();
        outbox.save(mails.stream().filter(mail -> !marks.containsKey(mail.id())).toList());
        mails.stream()
                .filter(mail -> marks.containsKey(mail.id()))
                .collect(Collectors.groupingBy(mail -> requireNonNull(marks.get(mail.id()))))
                .forEach((wait, alike) -> waits.save(alike, wait));
    }
}
