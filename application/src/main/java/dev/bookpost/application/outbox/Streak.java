package dev.bookpost.application.outbox;

import dev.bookpost.domain.outbox.Attempt;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The failures of a sender or a provider since it last had an email accepted, and when to probe it next. Times are by the
 * database's clock. Not thread-safe.
 */
@NullMarked
final class Streak {

    /** So many different messages with the same reply are no coincidence. */
    static final int SEVERAL = 3;

    private static final int SEVERAL_WITH_ANY_REPLY = 5;

    static final Duration SHORTEST_GAP = Duration.ofSeconds(1);
    private static final Duration USUAL_GAP = Duration.ofMinutes(1);
    private static final Duration LONGEST_GAP = Duration.ofMinutes(5);
    private static final Duration SHORTEST_COSTLY_GAP = Duration.ofSeconds(15);
    private static final Duration LONGEST_COSTLY_GAP = Duration.ofMinutes(15);
    private static final Duration GAP_PER_ATTEMPT = Duration.ofMinutes(2);

    private final Map<String, String> signatureByMessage = new HashMap<>();
    private final Set<String> senders = new HashSet<>();
    private final Set<Integer> codes = new HashSet<>();
    private Instant acceptedAt = Instant.EPOCH;
    private Instant since = Instant.EPOCH;
    private Instant sameCodeSince = Instant.EPOCH;
    private Instant probedAt = Instant.EPOCH;
    private @Nullable Failure latest;
    private boolean awaitsProbe;
    private boolean isAlone;

    /** Ends the streak. Takes when the accepted attempt started. */
    void onAccepted(Instant startedAt) {
        acceptedAt = later(acceptedAt, startedAt);
        clear();
    }

    void clear() {
        signatureByMessage.clear();
        senders.clear();
        codes.clear();
        latest = null;
        isAlone = false;
    }

    /** @param isProbe false for an email that did not wait for its turn, and so must not use it up */
    void add(Failure failure, boolean isProbe) {
        if (latest == null) {
            since = failure.at();
        }
        if (latest == null || latest.reply().code() != failure.reply().code()) {
            sameCodeSince = failure.at();
        }
        if (latest == null || isProbe) {
            probedAt = failure.at();
            awaitsProbe = false;
        }
        if (signatureByMessage.size() < SEVERAL_WITH_ANY_REPLY) {
            signatureByMessage.put(failure.message(), failure.signature());
        }
        if (senders.size() < SEVERAL) {
            senders.add(failure.sender());
        }
        codes.add(failure.reply().code());
        latest = failure;
    }

    @Nullable
    Failure latest() {
        return latest;
    }

    boolean is(Failure.Kind kind) {
        return latest != null && latest.kind() == kind;
    }

    /** Returns when the latest accepted attempt started. */
    Instant acceptedAt() {
        return acceptedAt;
    }

    /** Returns when the first failure ended. */
    Instant since() {
        return since;
    }

    /** Returns the time from the first failure to the latest. */
    Duration length() {
        return latest == null ? Duration.ZERO : Duration.between(since, latest.at());
    }

    /** Whether the failures cannot be explained by their emails. */
    boolean isProven() {
        return is(Failure.Kind.AT_MAIL)
                || is(Failure.Kind.SENDER_REFUSED)
                || signatureByMessage.size() >= SEVERAL_WITH_ANY_REPLY
                || (latest != null
                        && Collections.frequency(signatureByMessage.values(), latest.signature()) >= SEVERAL);
    }

    boolean hasSeveralSenders() {
        return senders.size() >= SEVERAL;
    }

    /** Whether this attempt may be one of its failures, in this process or another. */
    boolean includes(Attempt attempt) {
        return codes.contains(attempt.code());
    }

    /** Whether a sender kept failing after the provider had accepted another sender's email. */
    boolean isAlone() {
        return isAlone;
    }

    /** Takes when the provider last accepted an email. Returns whether that shows for the first time that it is alone. */
    boolean compareWith(Instant othersAcceptedAt) {
        boolean isNews = !isAlone && isProven() && othersAcceptedAt.isAfter(sameCodeSince);
        isAlone |= isNews;
        return isNews;
    }

    /** Returns the time between free attempts: it doubles up to a minute, and is a tenth of a longer failure. */
    static Duration gapAfter(Duration failing) {
        return clamp(failing.dividedBy(10), clamp(failing, SHORTEST_GAP, USUAL_GAP), LONGEST_GAP);
    }

    /** Returns when to probe next, if a failure costs the email nothing. */
    Instant freeTurn() {
        return probedAt.plus(gapAfter(length()));
    }

    /** Returns when to probe next with an email that a failure costs an attempt. Those with fewer attempts go first. */
    Instant costlyTurn(int attempts) {
        Duration gap = clamp(length().dividedBy(2), SHORTEST_COSTLY_GAP, LONGEST_COSTLY_GAP);
        return probedAt.plus(gap)
                .plus(clamp(gap, Duration.ZERO, GAP_PER_ATTEMPT).multipliedBy(attempts));
    }

    void onProbe(Instant now) {
        probedAt = now;
        awaitsProbe = true;
    }

    /** Lets the next email probe at once. */
    void endWait() {
        probedAt = Instant.EPOCH;
    }

    /**
     * Returns how long to put back an email. It returns for its turn, and soon after another email may have probed.
     *
     * @param firstTurn that of the emails with the fewest attempts
     */
    Duration delayUntil(Instant turn, Instant firstTurn, Instant now) {
        boolean isEarly = now.isBefore(firstTurn);
        Duration sinceProbe = Duration.between(isEarly ? probedAt : firstTurn, now);
        Duration longest = gapAfter(isEarly && !awaitsProbe ? length() : sinceProbe);
        return clamp(Duration.between(now, isEarly ? firstTurn : turn), SHORTEST_GAP, longest);
    }

    private static Duration clamp(Duration value, Duration least, Duration most) {
        return Collections.min(List.of(Collections.max(List.of(value, least)), most));
    }

    static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
