package dev.bookpost.application.outbox.internal.blame;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.internal.waiting.HeldEmails;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.WaitRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps emails away from a provider while {@link Blame} expects them to fail there. They take the fallback or wait, and
 * now and then one of them probes. All other emails are sent as usual.
 *
 * <p>A held email is claimed and put back, because its sender is part of the contents, which may be encrypted.
 * {@link HeldEmails} keeps that cheap.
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
    private final Retries retries;
    private final HeldEmails held;
    private final LongSupplier clock;
    private Instant failoversSince = Instant.EPOCH;
    private int failovers;
    private boolean mayUseLastAttempt;
    private long failedAt;
    private long shownUntil;

    /** Takes a monotonic clock in nanoseconds. */
    Holds(Blame blame, Retries retries, HeldEmails held, LongSupplier clock) {
        this.blame = blame;
        this.retries = retries;
        this.held = held;
        rules = retries.rules();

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

    /** See {@link FailurePolicy#admit}. If the email probes, the next probe must wait for its own turn. */
    Decision admit(Mail mail, @Nullable String sender, boolean hasLiveKey, boolean canFailOver) {
        ConsecutiveFailures streak = blame.streakOf(sender);
        Probes probes = turnsOf(streak, sender).probes();
        boolean isCostly = streak.is(Failure.Scope.LOST_REPLY) && isHarmedByLostReply(mail, hasLiveKey, canFailOver);
        boolean isTurn = streak.latest() == null || probes.isTurnOf(mail, isCostly);
        if (canFailOver && streak.equals(blame.provider()) && failsOver(mail, sender, isTurn)) {
            return Decision.FAIL_OVER;
        }
        if (!hasLiveKey && mustKeepLastAttempt(mail, streak)) {
            Duration delay = Decision.lookAgainAfter(mail);
            keepShowingFor(delay);
            return Decision.Wait.afterLostReply(mail, delay, noteOn(streak.latest()));
        }
        return rules.policy().countAllFailures() || !isHeld(mail, sender, streak)
                ? Decision.SEND
                : probeOrWait(mail, sender, streak, isCostly);
    }

    /** Each sender that has failed has its own turns, so that it cannot use up another's. */
    private ConsecutiveFailures turnsOf(ConsecutiveFailures streak, @Nullable String sender) {
        return requireNonNullElse(blame.ownPartOf(streak, sender), streak);
    }

    private Decision probeOrWait(Mail mail, @Nullable String sender, ConsecutiveFailures streak, boolean isCostly) {
        Failure failure = requireNonNull(streak.latest());
        ConsecutiveFailures turns = turnsOf(streak, sender);
        Probes probes = turns.probes();
        if (mail.log().isEmpty()) {
            turns.untried().add(mail);
        }
        Duration longestSleep = timeUntilOwnTry(mail, failure);
        if (takesTurn(mail, turns, isCostly) || probes.isInvited(mail) || !longestSleep.isPositive()) {
            probes.onProbe(mail);
            return Decision.SEND;
        }
        Duration delay = probes.delayFor(mail, isCostly);
        keepShowingFor(delay);
        // As in a pause, waiting for a limit does not bring an email closer to being given up.
        MailProgress progress =
                failure.scope() == Failure.Scope.LASTING_LIMIT ? mail.progress() : Retries.asFailing(mail);
        int party =
                sender == null || turns.equals(blame.provider()) ? HeldEmails.ANY_SENDER : HeldEmails.partyOf(sender);
        return new Decision.Wait(
                progress.waitingFor(delay),
                new WaitRepository.Wait(failure.causeFor(mail, streak.isOnlySenderFailing()), party),
                longestSleep,
                probes.isNew(mail),
                noteOn(failure));
    }

    /** At each turn, the newest untried email probes too. If a probe is costly, it does so instead. */
    private boolean takesTurn(Mail mail, ConsecutiveFailures turns, boolean isCostly) {
        Probes probes = turns.probes();
        if (!probes.isTurnOf(mail, isCostly)) {
            return false;
        }
        if (!probes.isInviting(mail.readAt())) {
            turns.untried()
                    .takeNewest()
                    .filter(newest -> !newest.equals(mail.id()))
                    .ifPresent(newest -> {
                        probes.invite(newest, mail.readAt());
                        held.invite(newest);
                    });
        }
        return !isCostly || !probes.isInviting(mail.readAt());
    }

    /** No email expires or is given up on a guess, because the probes may all have failed for their own reasons. */
    private Duration timeUntilOwnTry(Mail mail, Failure failure) {
        Duration untilLastTry =
                failure.scope() == Failure.Scope.LASTING_LIMIT ? HeldEmails.LONGEST_SLEEP : retries.timeLeft(mail);
        if (mail.expiresAt() == null || !AttemptLog.attemptsOf(mail).isEmpty()) {
            return untilLastTry;
        }
        Instant halfway = mail.dueAt()
                .plusSeconds(Duration.between(mail.dueAt(), mail.expiresAt()).toSeconds() / 2);
        return Collections.min(List.of(untilLastTry, Duration.between(mail.readAt(), halfway)));
    }

    /** It would lose an attempt, or be tied to this provider although it could have taken the other. */
    private static boolean isHarmedByLostReply(Mail mail, boolean hasLiveKey, boolean canFailOver) {
        return !hasLiveKey || (canFailOver && !mail.progress().uncertain());
    }

    /** An email that has not failed here yet stays to probe, if it is its turn. */
    private boolean failsOver(Mail mail, @Nullable String sender, boolean isTurn) {
        ConsecutiveFailures provider = blame.provider();
        Failure failure = provider.latest();
        if (failure == null
                || !blame.isOutage()
                || !(provider.is(Failure.Scope.LOST_REPLY) || failure.isSilence() || isHeld(mail, sender, provider))) {
            return false;
        }
        boolean isProbe = isTurn && !hasFailedIn(mail, provider) && !wouldExpireAsProbe(mail, failure);
        return !isProbe && (!provider.is(Failure.Scope.MESSAGE) || takeFailover(mail.readAt()));
    }

    /** A lost reply would tie it to this provider. If all emails can expire, one must still probe now and then. */
    private static boolean wouldExpireAsProbe(Mail mail, Failure latest) {
        return latest.scope() == Failure.Scope.LOST_REPLY
                && mail.expiresAt() != null
                && mail.readAt().isBefore(latest.at().plus(RETRY_REFUSED_AFTER));
    }

    private boolean takeFailover(Instant now) {
        if (failoversSince.isBefore(blame.provider().since())) {
            failoversSince = now;
            failovers = 0;
        }
        long doublings = Duration.between(failoversSince, now).toMillis() / FAILOVERS_DOUBLE_EVERY.toMillis();
        boolean isAllowed = failovers < FIRST_FAILOVERS * Math.pow(2, (double) doublings);
        failovers += isAllowed ? 1 : 0;
        return isAllowed;
    }

    /** Another lost reply would make the email dead, so it waits until another email is accepted, or for an hour. */
    private boolean mustKeepLastAttempt(Mail mail, ConsecutiveFailures streak) {
        int attempts = mail.progress().attempts();

        if (attempts + 1 < rules.maxAttempts()
                || attempts == 0
                || mayUseLastAttempt
                || rules.policy().countAllFailures()) {
            return false;
        }
        Instant failingSince = AttemptLog.firstLostReply(mail)
                .orElse(requireNonNullElse(mail.progress().failingSince(), Instant.EPOCH));
        if (streak.is(Failure.Scope.LOST_REPLY)) {
            return mail.readAt()
                    .isBefore(ConsecutiveFailures.later(streak.since(), failingSince)
                            .plus(KEEP_LAST_ATTEMPT_FOR));
        }
        return mail.readAt().isBefore(failingSince.plus(KEEP_LAST_ATTEMPT_FOR)) // the streak may be another process's
                && AttemptLog.hasLostLastReply(mail)
                && !blame.hasAcceptedSinceLastAttempt(mail);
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
        boolean isFreeToTry = failure.scope() == Failure.Scope.ENVELOPE && !failure.isSilence();
        return blame.ownPartOf(streak, sender) != null || (!isFreeToTry && streak.hasSeveralSenders());
    }

    /** Only the streak's latest code counts. If the email drew another, that failure may be over. */
    private static boolean hasFailedIn(Mail mail, ConsecutiveFailures streak) {
        Instant recently = mail.readAt().minus(RETRY_REFUSED_AFTER);
        Failure latest = streak.latest();
        return latest != null
                && AttemptLog.attemptsOf(mail).stream()
                        .anyMatch(attempt -> attempt.code() == latest.reply().code()
                                && attempt.at().isAfter(recently));
    }

    private static Supplier<String> noteOn(@Nullable Failure failure) {
        return () -> "the provider to accept emails like this one again"
                + (failure == null ? "." : ": " + failure.reply().redacted());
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
        return streak.is(Failure.Scope.LOST_REPLY) || isHeld(mail, sender, streak);
    }

    /** Returns the provider's latest failure, if operators should know of it. */
    @Nullable
    Failure trouble() {
        return blame.isOutage()
                        || blame.provider().is(Failure.Scope.ENVELOPE)
                        || blame.provider().is(Failure.Scope.LASTING_LIMIT)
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
