package dev.bookpost.application.outbox.blame;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.blame.FailureKind.Cost;
import dev.bookpost.application.outbox.blame.FailureKind.Scope;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether an email is held behind its sender's breakers, or sent as a probe. Not thread-safe.
 *
 * <p>Suppose that the server blocks news@shop.example at MAIL, with 500 of its emails queued. Each is claimed and put
 * back, except for one probe at growing intervals. Emails from hello@shop.example are sent as usual. When a probe is
 * accepted, the breakers close and the rest are woken. The claim's query cannot skip held emails, because the sender is
 * part of the contents, which may be encrypted. {@link HeldEmails} keeps that cheap by letting most of them sleep.
 *
 * <p>There are two more rules. A held email gets a forced try in the cases that {@link Retries#timeToForcedTry} lists.
 * And an email's final attempt is withheld while replies are being lost, even if no breaker is open.
 *
 * <p>A known limitation: each sender has its own probes. So if senders share a quota, one bulk email can take the first
 * free slot before another sender's urgent emails take the rest.
 */
@NullMarked
final class Holds {
    private static final Logger log = LoggerFactory.getLogger(Holds.class);

    private final Map<String, SenderBreakers> senders = Blame.recentlyUsed();
    private final Blame blame;
    private final Retries retries;
    private final LongSupplier clock;
    private final HeldEmails held;
    /** Set from Retry now, or a change of settings, until the next failure. Meanwhile, no final attempt is withheld. */
    private boolean isResumed;

    /** Set while the provider's latest attempt, from any sender, is a lost reply that was not the email's fault. */
    private @Nullable LostReply lostReply;

    private record LostReply(FailedEmail email, Backoff probes) {}

    Holds(Blame blame, Retries retries, HeldEmails held, LongSupplier clock) {
        this.held = held;
        this.blame = blame;
        this.retries = retries;
        this.clock = clock;
    }

    /** Closes the sender's breakers, and returns whether any was open. */
    boolean onAccepted(String sender) {
        lostReply = null;
        SenderBreakers closed = senders.remove(sender);
        if (closed != null && closed.failsOnlyForSender()) {
            log.info("Emails from {} are accepted again", nameOf(sender));
        }
        if (closed != null && closed.waitsForAccount()) {
            releaseOtherSenders();
        }
        return closed != null;
    }

    /**
     * Closes the breakers of the other senders that wait for a limit on the account, and wakes their emails. Senders
     * usually share a quota. If the newsletter's probe finds that some is free again, another sender's password resets
     * should get it, without waiting for their own probe.
     */
    private void releaseOtherSenders() {
        List<String> waiting = senders.entrySet().stream()
                .filter(other -> other.getValue().waitsForAccount())
                .map(Map.Entry::getKey)
                .toList();
        waiting.forEach(senders::remove);
        waiting.forEach(other -> held.onRecovery(other, false));
    }

    /**
     * Opens or closes the sender's breakers after a failure, and returns whether one has closed.
     *
     * @param earlier the email's attempts before this one
     * @param probes the intervals of a breaker that opens
     */
    boolean onFailure(Diagnosis diagnosis, AttemptLog earlier, Backoff probes) {
        String sender = diagnosis.email().sender();
        SenderBreakers breakers = breakersOf(sender);
        boolean hasClosed = breakers.onFailure(diagnosis, earlier, probes);
        if (diagnosis.failsOnlyForSender() && breakers.noteOtherSendersAccepted()) {
            log.warn(
                    "Emails from {} are failing, while other senders' are accepted: {}",
                    nameOf(sender),
                    diagnosis.failure().description());
        }
        if (breakers.areClosed()) {
            senders.remove(sender);
        }
        lostReply = diagnosis.heldScope() == Scope.SENDER && diagnosis.failure().kind() == FailureKind.LOST_REPLY
                ? new LostReply(diagnosis.email(), probes)
                : null;
        isResumed = false;
        return hasClosed;
    }

    private SenderBreakers breakersOf(String sender) {
        return senders.computeIfAbsent(sender, absent -> new SenderBreakers(clock));
    }

    private static String nameOf(String sender) {
        return sender.isEmpty() ? "the default sender" : sender;
    }

    /** Makes every sender's probe due at once, and lets emails use their final attempt. */
    void resume() {
        isResumed = true;
        senders.values().forEach(SenderBreakers::resume);
    }

    /**
     * Whether {@link #admit} might hold the email. It is a cheap check that is false while nothing fails.
     *
     * @param sender null if it has not been decrypted yet, in which case the answer covers every sender
     */
    boolean mayHold(Mail mail, @Nullable String sender) {
        boolean hasBreakers = sender == null ? !senders.isEmpty() : senders.containsKey(sender);
        return hasBreakers || lostReply != null || isOnFinalRetry(mail);
    }

    /**
     * Whether the email has one attempt left and has used others. With {@code max-attempts=1}, a new email's only
     * attempt is not withheld.
     */
    private boolean isOnFinalRetry(Mail mail) {
        return mail.progress().attempts() > 0 && retries.isOnFinalAttempt(mail);
    }

    /**
     * Whether a breaker has opened or failed again since the email's claim, and might now hold it or move it to the
     * fallback.
     */
    boolean isAdmissionOutdated(Candidate email, long claimedAt) {
        SenderBreakers breakers = senders.get(email.sender());
        Breaker breaker = breakers != null && breakers.hasFailedSince(claimedAt)
                ? breakers.breakerFor(email, held.resumedAt())
                : null;
        Failure cause = breaker == null ? null : breaker.cause();
        return cause != null && (cause.kind() == FailureKind.LOST_REPLY || !mayBypassBreaker(cause, email));
    }

    /**
     * Decides whether the email is sent, held or moved to the fallback. If it is sent as a probe, this also starts the
     * interval until the next one.
     *
     * @param isDown whether the provider is down, so that an email that can take the fallback should not wait
     */
    Decision admit(Candidate email, boolean isDown) {
        return protectFinalAttempt(email).orElseGet(() -> passBreakers(email, isDown));
    }

    private Decision passBreakers(Candidate email, boolean isDown) {
        SenderBreakers breakers = senders.get(email.sender());
        Breaker breaker = breakers == null ? null : breakers.breakerFor(email, held.resumedAt());
        if (breakers == null || breaker == null) {
            openBreakersIfRepliesAreLost(email);
            return Decision.SEND;
        }
        return probeOrWait(email, breakers, breaker, isDown);
    }

    /**
     * Opens the breakers of a sender that has not failed yet, if other senders are losing every reply. This email is
     * still sent, as the probe, and the sender's others are held. Sending a whole claim of twenty could cause twenty
     * duplicates.
     */
    private void openBreakersIfRepliesAreLost(Candidate email) {
        if (lostReply != null && wouldLoseReplyToo(email)) {
            breakersOf(email.sender()).openForWholeSender(lostReply.email(), lostReply.probes());
        }
    }

    /**
     * Decides about an email whose breaker is open. In this order, it probes if that is due, takes the fallback,
     * bypasses the breaker, or is held.
     */
    private Decision probeOrWait(Candidate email, SenderBreakers breakers, Breaker breaker, boolean isDown) {
        Failure cause = requireNonNull(breaker.cause());
        boolean isLost = cause.kind() == FailureKind.LOST_REPLY;
        boolean isNewest = isLost && breakers.noteIfNewest(email);
        Duration probeIn = breaker.timeToProbe().plus(headStartOfOthers(email, isLost, isNewest));
        // An email that was woken early gets an extra probe, unless that could cause a duplicate, or let a bulk email
        // take quota from an urgent one.
        boolean isExtraProbeHarmless = !isLost && !email.isBulk();
        if (!probeIn.isPositive() || (isExtraProbeHarmless && breakers.takeProbeIfWokenEarly(email.mail()))) {
            breaker.startInterval();
            return Decision.SEND;
        }
        // After lost replies it moves even if the provider is not down. If it lost one too, it would be uncertain, and
        // could not move for an hour.
        if (email.canFailOver() && (isDown || isLost)) {
            return Decision.FAIL_OVER;
        }
        return mayBypassBreaker(cause, email) ? Decision.SEND : hold(email, breakers, cause, probeIn, isNewest);
    }

    /**
     * Returns how long a probe must be overdue before this email may take it, which lets better candidates go first.
     * Usually, urgent emails get three seconds' head start on bulk ones.
     *
     * <p>After lost replies, untried emails go before those that have lost a reply. The newest email of all goes first,
     * as long as it is untried. For example, if 30 similar messages always make the server hang, the good emails are
     * those that were queued after them.
     */
    private static Duration headStartOfOthers(Candidate email, boolean isLost, boolean isNewest) {
        if (!isLost) {
            return Duration.ofSeconds(email.isBulk() ? 3 : 0);
        }
        if (email.canFailOver() && email.mail().expiresAt() != null) {
            // It should take the fallback. If it lost a reply here, it could expire in the hour before it may move.
            return Backoff.HOUR;
        }
        return isNewest ? Duration.ZERO : Duration.ofSeconds(email.isUntried() ? 1 : 2);
    }

    /**
     * Whether the email is sent although its breaker is open and it is not the probe. That happens when its forced try
     * is due, or when too few replies have been lost to expect that its own will be.
     */
    private boolean mayBypassBreaker(Failure cause, Candidate email) {
        return !retries.timeToForcedTry(email.mail(), email.log(), cause.kind()).isPositive()
                || (cause.kind() == FailureKind.LOST_REPLY && !wouldLoseReplyToo(email));
    }

    /**
     * Puts the email back until it could probe or has a forced try, and for at most five minutes. {@link HeldEmails}
     * may let it sleep for longer. Being held starts its three days, unless it waits for a failure such as a quota.
     *
     * @param staysAwake true for the email that should be the next probe, which must not sleep
     */
    private Decision hold(
            Candidate email, SenderBreakers breakers, Failure cause, Duration probeIn, boolean staysAwake) {
        Mail mail = email.mail();
        Duration forcedTryIn = retries.timeToForcedTry(mail, email.log(), cause.kind());
        Duration delay = Collections.min(List.of(probeIn, forcedTryIn, Backoff.PROBES.longest()));
        breakers.onHeld(mail, delay);
        MailProgress progress =
                cause.kind().cost == Cost.NOTHING ? mail.progress() : Retries.withGiveUpClockStarted(mail);
        return new Decision.Wait(
                progress.waitingFor(delay),
                email.mark(breakers.failsOnlyForSender() ? DelayRule.SENDER : cause.cause()),
                staysAwake ? delay : forcedTryIn,
                email.isUntried(),
                () -> "the provider to accept emails like this one again: "
                        + cause.reply().redacted());
    }

    /**
     * Whether this email will probably lose its reply too: the streak of lost replies has three different recipients,
     * or two other messages to this email's recipient.
     */
    private boolean wouldLoseReplyToo(Candidate email) {
        Mail mail = email.mail();
        List<Streak.Entry> lost = blame.lostRepliesOf(email.sender());
        long recipients = lost.stream().map(Streak.Entry::recipient).distinct().count();
        long toSameRecipient = lost.stream()
                .filter(other -> other.recipient().equals(mail.recipient())
                        && !other.id().equals(mail.id()))
                .count();
        return recipients >= Streak.SEVERAL || toSameRecipient >= 2;
    }

    /**
     * Holds an email, or moves it to the fallback, if its final attempt would probably end in a lost reply. Returns
     * nothing if the email may use that attempt.
     *
     * <p>For example, a lone email loses its reply at 9:00 and 9:01. A third loss at 9:02 would make it dead, so it
     * waits until 10:00, or until another email is accepted.
     */
    private Optional<Decision> protectFinalAttempt(Candidate email) {
        if (!wouldLoseFinalAttempt(email)) {
            return Optional.empty();
        }
        Duration finalAttemptIn = timeToFinalAttempt(email);
        // Once the hour is over, only an uncertain email moves. Any other has used its attempts on refusals, and may be
        // spam that the fallback should not get.
        if (email.canFailOver()
                && (finalAttemptIn.isPositive() || email.mail().progress().uncertain())) {
            return Optional.of(Decision.FAIL_OVER);
        }
        return finalAttemptIn.isPositive() ? Optional.of(waitForAcceptance(email, finalAttemptIn)) : Optional.empty();
    }

    /**
     * Whether the email has one attempt left, and either lost its previous reply with nothing accepted since, or would
     * join a streak of lost replies.
     */
    private boolean wouldLoseFinalAttempt(Candidate email) {
        Mail mail = email.mail();
        if (isResumed || email.isRepeatDeduplicated() || !isOnFinalRetry(mail)) {
            return false;
        }
        // This is read from the email's log, because another process may have made that attempt.
        boolean lostItsOwn = mail.progress().uncertain()
                && !email.isUntried()
                && ReplyStatus.isLostReply(email.log().last())
                && !email.log()
                        .wasLastTriedAtOrBefore(blame.streakOf(email.sender()).acceptedAt());
        return lostItsOwn || wouldLoseReplyToo(email);
    }

    /**
     * Returns how much longer the final attempt is withheld: until an hour after the email's own first lost reply, or
     * an hour after another email's latest one, whichever is later. A forced try ends the wait sooner.
     */
    private Duration timeToFinalAttempt(Candidate email) {
        Mail mail = email.mail();
        Stream<Instant> ownFirst = email.log().attempts().stream()
                .filter(ReplyStatus::isLostReply)
                .limit(1)
                .map(Attempt::at);
        Stream<Instant> others = blame.lostRepliesOf(email.sender()).stream()
                .filter(entry -> !entry.id().equals(mail.id()))
                .map(Streak.Entry::failedAt);
        Instant lostAt =
                Stream.concat(ownFirst, others).max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
        return Backoff.shorter(
                Duration.between(mail.readAt(), lostAt.plus(Backoff.HOUR)),
                retries.timeToForcedTry(mail, email.log(), FailureKind.LOST_REPLY));
    }

    private static Decision waitForAcceptance(Candidate email, Duration longestSleep) {
        return new Decision.Wait(
                Retries.withGiveUpClockStarted(email.mail()).waitingFor(Decision.lookAgainAfter(email.mail())),
                email.mark(FailureKind.LOST_REPLY.name()),
                longestSleep,
                false,
                () -> "another email to be accepted: a reply was lost, and this is the email's last attempt.");
    }
}
