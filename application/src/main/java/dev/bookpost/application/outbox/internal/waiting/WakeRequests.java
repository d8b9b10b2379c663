package dev.bookpost.application.outbox.internal.waiting;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The parties whose emails should be woken, a batch in each round. Not thread-safe. */
@NullMarked
final class WakeRequests {
    /**
     * Waking pauses this many rounds after the latest request for any party, such as an acceptance makes. Otherwise it might never
     * end, because another dispatcher may be putting the woken emails back.
     */
    private static final int ROUNDS_PER_REQUEST = 5;

    private final Set<Parties> requested = new LinkedHashSet<>();
    private int roundsLeft;

    /**
     * Asks for every party, because a new process knows of no failure, and its settings may have fixed one. Bulk parties have their
     * own range, so that they stay last when {@link #remove} splits the other.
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
