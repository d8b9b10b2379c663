package dev.bookpost.application.outbox.internal.blame;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.MailState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps emails away from a provider while {@link Blame} expects them to fail there. They take the fallback or wait, and
 * now and then one of them probes. All other emails are sent as usual.
 *
 * <p>A held email is claimed and put back, because its sender is part of the contents, which may be encrypted. That costs
 * two writes for each held email and probe, but needs no column that an older release would leave empty.
 */
@NullMarked
final class Holds {

    private static final Duration KEEP_LAST_ATTEMPT_FOR = Duration.ofHours(1);

    /** Each refused email gets another try this often, because the probes may all be filtered emails. */
    private static final Duration RETRY_REFUSED_AFTER = Duration.ofHours(1);

    /** How many refused emails may take the fallback at first. They may all be spam, which it should not get. */
    private static final int FIRST_FAILOVERS = 50;

    private static final Duration FAILOVERS_DOUBLE_EVERY = Duration.ofSeconds(30);

    /** How long operators see a failure that no longer affects any email. */
    private static final Duration SHOWN_FOR = Duration.ofMinutes(2);

    private final Blame blame;
    private final MailRules rules;
    private final LongSupplier clock;
    private Instant failoversSince = Instant.EPOCH;
    private int failovers;
    private boolean mayUseLastAttempt;
    private long failedAt;
    private long shownUntil;

    /** Takes a monotonic clock in nanoseconds. */
    Holds(Blame blame, MailRules rules, LongSupplier clock) {
        this.blame = blame;
        this.rules = rules;

        this.clock = clock;
        failedAt = clock.getAsLong() - 1;
        shownUntil = failedAt;
    }

    /** Call it after each {@link Failure}. */
    void onFailure() {
        failedAt = clock.getAsLong();
        mayUseLastAttempt = false;
        keepShowingFor(Duration.ZERO);
    }

    /**
     * Decides about an email that is being claimed. If it probes, the next probe must wait for its own turn.
     *
     * @param hasLiveKey whether this provider would recognise a repeat of the email
     * @param canFailOver whether the email is allowed to take another provider, which works
     */
    Decision admit(Mail mail, @Nullable String sender, boolean hasLiveKey, boolean canFailOver) {

        ConsecutiveFailures streak = blame.streakOf(sender);
        // Each sender has its own turns, so that one that keeps failing cannot use up another's.
        Probes probes =
                requireNonNullElse(blame.ownPartOf(streak, sender), streak).probes();
        boolean isCostly = streak.is(Failure.Kind.LOST_REPLY) && isHarmedByLostReply(mail, hasLiveKey, canFailOver);
        boolean isTurn = streak.latest() == null || probes.isTurnOf(mail, isCostly);
        if (canFailOver && streak.equals(blame.provider()) && failsOver(mail, sender, isTurn)) {
            return Decision.FAIL_OVER;
        }
        if (!hasLiveKey && mustKeepLastAttempt(mail, streak)) {
            return waitFor(Decision.lookAgainAfter(mail), streak.latest());
        }
        if (rules.policy().countAllFailures() || !isHeld(mail, sender, streak)) {
            return Decision.SEND;
        }
        // No email is given up on a guess, because the probes may all have failed for their own reasons.
        boolean wouldBeGivenUp = MailRules.onHeld(mail, Duration.ZERO).state() == MailState.DEAD;
        return isTurn || wouldBeGivenUp
                ? probe(mail, probes)
                : waitFor(probes.delayFor(mail, isCostly), streak.latest());
    }

    /** It would lose an attempt, or be tied to this provider although it could have taken the other. */
    private static boolean isHarmedByLostReply(Mail mail, boolean hasLiveKey, boolean canFailOver) {
        return !hasLiveKey || (canFailOver && !mail.progress().uncertain());
    }

    /** An email that has not failed here yet stays to probe, if it is its turn. */
    private boolean failsOver(Mail mail, @Nullable String sender, boolean isTurn) {
        ConsecutiveFailures provider = blame.provider();
        if (!blame.isOutage() || !(provider.is(Failure.Kind.LOST_REPLY) || isHeld(mail, sender, provider))) {
            return false;
        }
        boolean isProbe = isTurn && !hasFailedIn(mail, provider);
        return !isProbe && (!provider.is(Failure.Kind.REFUSED) || takeFailover(mail.readAt()));
    }

    private boolean takeFailover(Instant now) {
        if (failoversSince.isBefore(blame.provider().since())) {
            failoversSince = now;
            failovers = 0;
        }
        double doublings =
                (double) Duration.between(failoversSince, now).toMillis() / FAILOVERS_DOUBLE_EVERY.toMillis();
        boolean isAllowed = failovers < FIRST_FAILOVERS * Math.pow(2, doublings);
        failovers += isAllowed ? 1 : 0;
        return isAllowed;
    }

    private static Decision probe(Mail mail, Probes probes) {
        probes.onProbe(mail);
        return Decision.SEND;
    }

    /** Another lost reply would make the email dead, so it waits until another email is accepted, or for an hour. */
    private boolean mustKeepLastAttempt(Mail mail, ConsecutiveFailures streak) {
        int attempts = mail.progress().attempts();
        Instant failingSince = requireNonNullElse(mail.progress().failingSince(), Instant.EPOCH);
        if (attempts + 1 < rules.maxAttempts()
                || attempts == 0
                || mayUseLastAttempt
                || rules.policy().countAllFailures()) {
            return false;
        }
        if (streak.is(Failure.Kind.LOST_REPLY)) {
            return mail.readAt()
                    .isBefore(ConsecutiveFailures.later(streak.since(), failingSince)
                            .plus(KEEP_LAST_ATTEMPT_FOR));
        }
        return mail.readAt().isBefore(failingSince.plus(KEEP_LAST_ATTEMPT_FOR)) // the streak may be another process's
                && hasLostLastReply(mail)
                && !blame.hasAcceptedSinceLastAttempt(mail);
    }

    /** The log has only the code: none, or an HTTP timeout or server error. SMTP refuses an email with 550 and up. */
    private static boolean hasLostLastReply(Mail mail) {
        List<Attempt> attempts = Failure.attemptsOf(mail);
        int code = attempts.isEmpty() ? -1 : attempts.getLast().code();
        return mail.progress().uncertain() && (code == 0 || code == 408 || (code >= 500 && code < 550));
    }

    /** Whether the streak says that this email would fail too. */
    private boolean isHeld(Mail mail, @Nullable String sender, ConsecutiveFailures streak) {
        Failure failure = streak.latest();
        if (failure == null || !streak.isProven()) {
            return false;
        }
        if (failure.mayBeAboutMessage()) {
            return hasFailedIn(mail, streak) && !blame.isEmailsOwn(mail, failure, streak);
        }
        boolean isFreeToTry =
                failure.kind() == Failure.Kind.AT_MAIL && failure.reply().code() != 0;
        return blame.ownPartOf(streak, sender) != null || (!isFreeToTry && streak.hasSeveralSenders());
    }

    /** Only the streak's latest code counts. If the email drew another, that failure may be over. */
    private static boolean hasFailedIn(Mail mail, ConsecutiveFailures streak) {
        Instant recently = mail.readAt().minus(RETRY_REFUSED_AFTER);
        Failure latest = streak.latest();
        return latest != null
                && Failure.attemptsOf(mail).stream()
                        .anyMatch(attempt -> attempt.code() == latest.reply().code()
                                && attempt.at().isAfter(recently));
    }

    private Decision waitFor(Duration delay, @Nullable Failure failure) {
        keepShowingFor(delay);
        String cause = "the provider to accept emails like this one again";
        return new Decision.Wait(
                delay,
                () -> failure == null
                        ? cause + "."
                        : cause + ": " + failure.reply().withoutAddresses());
    }

    private void keepShowingFor(Duration delay) {
        long until = clock.getAsLong() + delay.plus(SHOWN_FOR).toNanos();
        shownUntil = until - shownUntil > 0 ? until : shownUntil;
    }

    /** Whether a failure since that time, on the monotonic clock, may change what a claim would do. */
    boolean hasFailureSince(long claimedAt) {
        return failedAt - claimedAt >= 0 && !rules.policy().countAllFailures();
    }

    /** Whether a claim might now put the email back. */
    boolean mayHold(Mail mail, @Nullable String sender) {
        ConsecutiveFailures streak = blame.streakOf(sender);
        return streak.is(Failure.Kind.LOST_REPLY) || isHeld(mail, sender, streak);
    }

    /** Returns the provider's latest failure, if operators should know of it. */
    @Nullable
    Failure trouble() {
        return blame.isOutage() || blame.provider().is(Failure.Kind.AT_MAIL)
                ? blame.provider().latest()
                : null;
    }

    /** Whether an email has lately failed or been held. */
    boolean isRecent() {
        return clock.getAsLong() - shownUntil < 0;
    }

    /** Lets the next email probe at once, even with its last attempt, because an operator has asked for it. */
    void endWait() {
        blame.endWaits();
        mayUseLastAttempt = true;
    }
}
