package dev.bookpost.application.outbox.internal.blame;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What became of the emails that drew one reply. A refusal of an email's contents is repeated at every attempt, so a reply
 * after which emails are accepted is not one. Not thread-safe.
 */
@NullMarked
final class ReplyHistory {

    private static final Duration FORGET_AFTER = Duration.ofMinutes(10);
    private static final Duration RECENT = Duration.ofMinutes(1);
    private static final int CONTRADICTIONS_PER_ACCEPTANCE = 5;
    private static final int MOST_CONTRADICTIONS = 20;

    private final Set<String> recentMessages = new HashSet<>();
    private final Instant firstSeenAt;
    private Instant seenAt;
    private Instant acceptedOnRetryAt = Instant.EPOCH;
    private Instant contradictedAt = Instant.EPOCH;

    /** How many emails were accepted after drawing it. */
    private int acceptedOnRetry;

    /** How often it came back after such an acceptance. */
    private int recurrences;

    /** How often, since the last such acceptance, a retry drew it again right after another email was accepted. */
    private int contradictions;

    private boolean wouldRecur;
    /** When it was first drawn after the last acceptance on retry. */
    private @Nullable Instant unresolvedSince;

    private boolean isLasting;

    ReplyHistory(Instant now) {
        firstSeenAt = now;
        seenAt = now;
    }

    /** Whether the provider has been accepting emails without this reply for a long time. */
    boolean isOutdated(Instant acceptedAt) {
        return acceptedAt.isAfter(seenAt.plus(FORGET_AFTER));
    }

    /** Takes when an attempt started that was accepted, although its email had drawn the reply before. */
    void onAcceptedOnRetry(Instant startedAt) {
        seenAt = ConsecutiveFailures.later(seenAt, startedAt);
        acceptedOnRetryAt = seenAt;
        acceptedOnRetry++;
        contradictions = 0;
        wouldRecur = true;
        unresolvedSince = null;
        isLasting = false;
    }

    /** Takes whether the email has drawn it before, and when the latest accepted attempt started. */
    void onReceived(String messageKey, Instant now, boolean isRetry, Instant acceptedAt) {
        if (now.isAfter(seenAt.plus(RECENT))) {
            recentMessages.clear();
        }
        seenAt = now;
        if (!isDrawnBySeveral()) {
            recentMessages.add(messageKey);
        }
        unresolvedSince = requireNonNullElse(unresolvedSince, now);
        Instant longAgo = now.minus(RECENT);
        isLasting |= unresolvedSince.isBefore(longAgo) && (isRetry || acceptedAt.isBefore(longAgo));
        if (wouldRecur) {
            recurrences++;
            wouldRecur = false;
        }
        if (isRetry && acceptedAt.isAfter(ConsecutiveFailures.later(acceptedOnRetryAt, contradictedAt))) {
            contradictions++;
            contradictedAt = acceptedAt;
        }
        // Measured up to the last acceptance, so that it still holds when the same reply means that a quota is used up.
        if (!isTemporaryAt(acceptedAt)
                || contradictions
                        >= Math.min((long) CONTRADICTIONS_PER_ACCEPTANCE * acceptedOnRetry, MOST_CONTRADICTIONS)) {
            acceptedOnRetry = 0;
            recurrences = 0;
        }
    }

    /** Whether no email has got past it for over a minute. A limit per second or per minute would have let one. */
    boolean isLasting() {
        return isLasting;
    }

    boolean isDrawnBySeveral() {
        return recentMessages.size() >= ConsecutiveFailures.SEVERAL;
    }

    /** Whether emails have been accepted after drawing it, as after an outage. */
    boolean isTemporary() {
        return acceptedOnRetry > 0;
    }

    /** Whether that happened shortly before the given time. */
    boolean isTemporaryAt(Instant time) {
        return isTemporary() && !time.isAfter(acceptedOnRetryAt.plus(FORGET_AFTER));
    }

    /** Whether it keeps alternating with the acceptance of emails that drew it. */
    boolean isRateLimit() {
        return recurrences >= ConsecutiveFailures.SEVERAL;
    }

    /** Whether an email was accepted after it was first seen. */
    boolean isMixedWith(Instant acceptedAt) {
        return acceptedAt.isAfter(firstSeenAt);
    }
}
