package dev.bookpost.application.outbox.heldemails;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The parties whose emails should be woken. A round, which is one claim by the dispatcher, wakes one batch of each. Not
 * thread-safe.
 *
 * <p>For example, a probe is accepted while 500 emails of its party sleep. The next round takes the request, wakes 20
 * emails, and carries the request over because the batch was full. Their acceptances renew it. That repeats until a
 * batch is not full, or one of the emails is held again, which removes the request.
 */
@NullMarked
final class WakeRequests {
    /**
     * Waking stops this many rounds after the latest request for any party. Each woken email that is accepted renews
     * the request, so waking goes on while it helps. Without this limit it might never end, because another dispatcher
     * may be putting the woken emails back.
     */
    private static final int ROUNDS_PER_REQUEST = 5;

    private final Set<Parties> requested = new LinkedHashSet<>();
    private int roundsLeft;

    /**
     * Starts with a request for every party, because a restart may have fixed the failure, as with a corrected
     * password. Bulk parties have their own range, so that they stay last when {@link #remove} splits the other.
     */
    WakeRequests() {
        add(new Parties(0, Parties.FIRST_BULK - 1));
        add(new Parties(Parties.FIRST_BULK, Integer.MAX_VALUE));
    }

    void add(Parties parties) {
        requested.add(parties);
        roundsLeft = ROUNDS_PER_REQUEST;
    }

    /** Removes one party. The rest of its range counts as a new request. */
    void remove(int party) {
        List<Parties> affected =
                requested.stream().filter(parties -> parties.contains(party)).toList();
        affected.forEach(requested::remove);
        affected.forEach(parties -> parties.without(party).forEach(this::add));
    }

    /** Takes the requests for one round, the urgent ones first. */
    List<Parties> take() {
        if (roundsLeft == 0) {
            return List.of();
        }
        roundsLeft--;
        List<Parties> taken =
                requested.stream().sorted(Comparator.comparing(Parties::isBulk)).toList();
        requested.clear();
        return taken;
    }

    /** Puts unfinished requests back. Unlike {@link #add}, it does not restart the count of rounds. */
    void carryOver(List<Parties> unfinished) {
        requested.addAll(unfinished);
    }

    /** Whether the next round has something to wake. */
    boolean hasMore() {
        return roundsLeft > 0 && !requested.isEmpty();
    }
}
