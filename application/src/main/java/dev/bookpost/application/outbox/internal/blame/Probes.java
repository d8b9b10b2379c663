package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.domain.outbox.Mail;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * When the emails that a {@link ConsecutiveFailures} holds may find out whether it is over. New emails have turns of their own, so that a
 * backlog that fails for its own reasons cannot starve them. Not thread-safe.
 */
@NullMarked
final class Probes {

    private static final Duration SHORTEST_GAP = Duration.ofSeconds(1);
    private static final Duration USUAL_GAP = Duration.ofMinutes(1);
    static final Duration LONGEST_GAP = Duration.ofMinutes(5);
    private static final Duration LONGEST_GAP_FOR_NEW = Duration.ofSeconds(30);
    /** Time for an invited email to be woken and claimed. */
    private static final Duration TIME_TO_ACCEPT = Duration.ofSeconds(5);

    private static final Duration SHORTEST_COSTLY_GAP = Duration.ofSeconds(15);
    private static final Duration LONGEST_COSTLY_GAP = Duration.ofMinutes(15);
    private static final Duration GAP_PER_ATTEMPT = Duration.ofMinutes(2);

    private final Instant firstFailureAt;
    private Duration length = Duration.ZERO;
    private Instant backlogProbedAt;
    private Instant newEmailProbedAt;
    private @Nullable UUID awaitedProbe;
    private @Nullable UUID invited;
    private Instant invitedAt = Instant.EPOCH;

    Probes(Instant firstFailureAt) {
        this.firstFailureAt = firstFailureAt;
        backlogProbedAt = firstFailureAt;
        newEmailProbedAt = firstFailureAt;
    }

    /** Returns the time between free attempts: it doubles up to a minute, and is a tenth of a longer failure. */
    static Duration gapAfter(Duration failing) {
        return clamp(Duration.ofMillis(failing.toMillis() / 10), clamp(failing, SHORTEST_GAP, USUAL_GAP), LONGEST_GAP);
    }

    Instant firstFailureAt() {
        return firstFailureAt;
    }

    /** Returns the time from the first failure to the latest. */
    Duration length() {
        return length;
    }

    void onFailure(Mail mail, Failure failure) {
        length = Duration.between(firstFailureAt, failure.at());
        awaitedProbe = null;
        useTurn(mail, failure.at());
        if (failure.scope() == Failure.Scope.LOST_REPLY) { // while new emails probe, the backlog saves its attempts
            backlogProbedAt = failure.at();
        }
    }

    /** Takes the email as it was claimed, and whether a failure would cost it anything. */
    boolean isTurnOf(Mail mail, boolean isCostly) {
        return !mail.readAt().isBefore(turnOf(mail, isCostly, mail.progress().attempts()));
    }

    /** Lets this email probe when it is claimed, even if it is not its turn. */
    void invite(UUID email, Instant now) {
        invited = email;
        invitedAt = now;
    }

    boolean isInvited(Mail mail) {
        return mail.id().equals(invited) && AttemptLog.attemptsOf(mail).isEmpty();
    }

    /** Whether an invited email is on its way. */
    boolean isInviting(Instant now) {
        return invited != null && now.isBefore(invitedAt.plus(TIME_TO_ACCEPT));
    }

    void onProbe(Mail mail) {
        useTurn(mail, mail.readAt());
        awaitedProbe = mail.id();
    }

    /** A probe that is refused for a reason of its own tells nothing, so it gives its turn back. */
    void onRefusal(Mail mail) {
        if (mail.id().equals(awaitedProbe)) { // otherwise it has been added to the streak
            awaitedProbe = null;
            endWait();
        }
    }

    /** Lets the next email probe at once. */
    void endWait() {
        backlogProbedAt = Instant.EPOCH;
        newEmailProbedAt = Instant.EPOCH;
    }

    /** Returns how long to put back an email. It returns for its turn, and soon after another email may have probed. */
    Duration delayFor(Mail mail, boolean isCostly) {
        Instant now = mail.readAt();
        Instant firstTurn = turnOf(mail, isCostly, 0);
        if (!now.isBefore(firstTurn)) {
            Instant turn = turnOf(mail, isCostly, mail.progress().attempts());
            return clamp(Duration.between(now, turn), SHORTEST_GAP, gapAfter(Duration.between(firstTurn, now)));
        }
        Duration sinceProbe = Duration.between(ConsecutiveFailures.later(backlogProbedAt, newEmailProbedAt), now);
        return clamp(
                Duration.between(now, firstTurn), SHORTEST_GAP, gapAfter(awaitedProbe == null ? length : sinceProbe));
    }

    /** Costly probes are rarer, and emails with fewer attempts make them first. */
    private Instant turnOf(Mail mail, boolean isCostly, int attempts) {
        Instant probedAt = isNew(mail) ? newEmailProbedAt : backlogProbedAt;
        if (!isCostly) {
            return probedAt.plus(
                    clamp(gapAfter(length), SHORTEST_GAP, isNew(mail) ? LONGEST_GAP_FOR_NEW : LONGEST_GAP));
        }
        Duration gap = clamp(Duration.ofMillis(length.toMillis() / 2), SHORTEST_COSTLY_GAP, LONGEST_COSTLY_GAP);
        return probedAt.plus(gap)
                .plus(clamp(gap, Duration.ZERO, GAP_PER_ATTEMPT).multipliedBy(attempts));
    }

    private void useTurn(Mail mail, Instant now) {
        if (mail.id().equals(invited)) { // it may have been given a turn of either kind
            backlogProbedAt = now;
        }
        if (isNew(mail)) {
            newEmailProbedAt = now;
        } else {
            backlogProbedAt = now;
        }
    }

    boolean isNew(Mail mail) {
        return mail.dueAt().isAfter(firstFailureAt)
                && AttemptLog.attemptsOf(mail).isEmpty();
    }

    private static Duration clamp(Duration value, Duration least, Duration most) {
        Duration atLeast = value.compareTo(least) < 0 ? least : value;
        return atLeast.compareTo(most) > 0 ? most : atLeast;
    }
}
