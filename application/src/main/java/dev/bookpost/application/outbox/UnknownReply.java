package dev.bookpost.application.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What became of the emails that drew one reply. A refusal of an email's contents is repeated at every attempt, so a reply
 * after which emails are accepted is not one. Not thread-safe.
 */
@NullMarked
final class UnknownReply {

    private static final Duration FORGET_AFTER = Duration.ofMinutes(10);
    private static final int CONTRADICTIONS_PER_PASS = 5;
    private static final int MOST_CONTRADICTIONS = 20;

    private final Set<String> messages = new HashSet<>();
    private final Instant firstSeenAt;
    private Instant seenAt;
    private Instant passedAt = Instant.EPOCH;
    private Instant contradictedAt = Instant.EPOCH;

    /** How many emails were accepted after drawing it. */
    private int passes;

    /** How often it came back after such an acceptance. */
    private int returns;

    /** How often since the last pass a retry drew it again, right after another email was accepted. */
    private int contradictions;

    private boolean hasJustPassed;

    UnknownReply(Instant now) {
        firstSeenAt = now;
        seenAt = now;
    }

    /** Whether the provider has been accepting emails without this reply for a long time. */
    boolean isOutdated(Instant acceptedAt) {
        return acceptedAt.isAfter(seenAt.plus(FORGET_AFTER));
    }

    /** Takes when an attempt started that was accepted, although its email had drawn the reply before. */
    void onPass(Instant startedAt) {
        seenAt = Streak.later(seenAt, startedAt);
        passedAt = seenAt;
        passes++;
        contradictions = 0;
        hasJustPassed = true;
    }

    /** Takes whether the email has drawn it before, and when the latest accepted attempt started. */
    void onDrawn(String message, Instant now, boolean isRetry, Instant acceptedAt) {
        seenAt = now;
        if (messages.size() < Streak.SEVERAL) {
            messages.add(message);
        }
        if (hasJustPassed) {
            returns++;
            hasJustPassed = false;
        }
        if (isRetry && acceptedAt.isAfter(Streak.later(passedAt, contradictedAt))) {
            contradictions++;
            contradictedAt = acceptedAt;
        }
        if (contradictions >= Math.min((long) CONTRADICTIONS_PER_PASS * passes, MOST_CONTRADICTIONS)
                || acceptedAt.isAfter(passedAt.plus(FORGET_AFTER))) {
            passes = 0;
            returns = 0;
        }
    }

    boolean isDrawnBySeveral() {
        return messages.size() >= Streak.SEVERAL;
    }

    /** Whether emails have lately been accepted after drawing it, as after an outage. */
    boolean isTemporary() {
        return passes > 0;
    }

    /** Whether it keeps alternating with the acceptance of emails that drew it. */
    boolean isRateLimit() {
        return returns >= Streak.SEVERAL;
    }

    /** Whether an email was accepted after it was first seen. */
    boolean isMixedWith(Instant acceptedAt) {
        return acceptedAt.isAfter(firstSeenAt);
    }
}
