package dev.bookpost.domain.outbox.origins;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The origins of emails and of dispatchers, inside an open transaction. */
@NullMarked
public interface OriginRepository {

    /** How far ahead {@link #longestWait} looks. It covers the first retries after a failure. */
    Duration SOON = Duration.ofSeconds(4);

    /** Returns the origins of the emails that wait for a claim, due or not, apart from this one and {@link Origin#UNMARKED}. */
    Set<Origin> withEmailsBesides(Origin origin);

    /** Returns the origins of all emails that wait for a claim, and always {@link Origin#UNMARKED}. */
    default Set<Origin> withEmails() {
        Set<Origin> all = new HashSet<>(withEmailsBesides(Origin.UNMARKED));
        all.add(Origin.UNMARKED);
        return all;
    }

    /** Returns the origins of the emails whose lease has expired. */
    Set<Origin> withAbandonedEmails();

    /** Returns the dispatchers that have not stopped cleanly, and whose heartbeat was current this long ago or later. */
    List<RunningSender> running(Duration ago);

    /** Returns the origins that were registered as {@link OriginRule#proven}. */
    Set<Origin> proven();

    /** Returns the {@link SenderSetup#description} of each registered origin. */
    Map<Origin, String> descriptions();

    /** Stores an origin unless it is known. One that is proven stays so. */
    void register(Origin origin, String description, boolean isProven);

    /** Deletes the origins that are not proven, and have neither a heartbeat nor a waiting email. */
    void deleteUnused();

    /**
     * Returns how long the origin's next email has been ready for a claim. That is negative if it will be ready {@link #SOON}, and empty
     * if none will.
     */
    Optional<Duration> longestWait(Origin origin);

    /** Counts the origin's queued emails, including scheduled ones, up to a limit. */
    int countQueued(Origin origin, int limit);

    /** Gives some of an origin's queued emails to another one, and returns how many. Zero means that none are left. */
    int moveQueued(Origin from, Origin to);

    /** Does the same for its dead emails. */
    int moveDead(Origin from, Origin to);
}
