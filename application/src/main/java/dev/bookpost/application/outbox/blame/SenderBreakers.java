package dev.bookpost.application.outbox.blame;

import dev.bookpost.application.outbox.blame.Failure.Stage;
import dev.bookpost.application.outbox.blame.FailureKind.Scope;
import dev.bookpost.domain.outbox.Mail;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The breakers of one sender, which decide which of its emails are held. {@link Holds} discards them when one of the
 * sender's emails is accepted. Not thread-safe.
 *
 * <p>For example, {@code 550 Sender blocked} at MAIL would meet any of the sender's emails, so {@link #wholeSender}
 * holds them all. But {@code 554} after the message may be about the contents, so a breaker in {@link #byReplyCode}
 * holds only the emails that have already got a 554.
 */
@NullMarked
final class SenderBreakers {
    /** Opens at a failure that any of the sender's emails may meet: a refusal at MAIL, a quota or a lost reply. */
    private final Breaker wholeSender;

    /**
     * Takes the place of {@link #wholeSender} for untried emails that were queued after it opened, so that they have
     * probes of their own. A new password reset then need not wait for the slow probes of an old backlog, which may be
     * failing for its own reasons. Bulk emails use it only after lost replies.
     */
    private final Breaker newEmails;

    /** Each holds the emails whose latest attempt got its reply code. */
    private final Map<Integer, Breaker> byReplyCode = new HashMap<>();

    /**
     * When each recently held email should return, by which {@link #takeProbeIfWokenEarly} recognises one that is
     * early.
     */
    private final Map<UUID, Instant> heldUntil = Blame.recentlyUsed();

    private final LongSupplier clock;
    private Instant wholeSenderOpenedAt = Instant.MIN;
    private long failedAt;
    private long newestUntried = Long.MIN_VALUE;
    private boolean failsOnlyForSender;

    SenderBreakers(LongSupplier clock) {
        this.clock = clock;
        wholeSender = new Breaker(clock);
        newEmails = new Breaker(clock);
    }

    /**
     * Opens the breaker for a shared failure, and closes those that the failure shows to be over. For example, an email
     * was held for a refusal at MAIL, and its probe now gets {@code 550 User unknown} at RCPT. MAIL works again, so
     * {@link #wholeSender} closes.
     *
     * @param log the email's attempts before this one
     * @return whether a breaker has closed, so that held emails should be woken
     */
    boolean onFailure(Diagnosis diagnosis, AttemptLog log, Backoff probes) {
        Failure failure = diagnosis.failure();
        Scope scope = diagnosis.heldScope();
        int code = failure.reply().code();
        boolean leavesReplyBreaker =
                !log.isEmpty() && (scope != Scope.SAME_REPLY || log.last().code() != code);
        boolean closesReplyBreaker =
                leavesReplyBreaker && byReplyCode.remove(log.last().code()) != null;
        if (scope != Scope.EMAIL) {
            failedAt = clock.getAsLong();
        }
        if (scope == Scope.SENDER || scope == Scope.ACCOUNT) {
            openForWholeSender(diagnosis.email(), probes);
            return closesReplyBreaker;
        }
        if (scope == Scope.SAME_REPLY) {
            byReplyCode.computeIfAbsent(code, absent -> new Breaker(clock)).open(failure, probes);
        }
        boolean closesWholeSender = wholeSender.cause() != null;
        wholeSender.close();
        newEmails.close();
        return closesWholeSender || closesReplyBreaker;
    }

    /**
     * Starts or continues holding all of the sender's emails. {@link #newEmails} opens only at the first failure of a
     * kind, and from then on is timed by its own probes.
     */
    void openForWholeSender(FailedEmail email, Backoff probes) {
        Failure failure = email.failure();
        Failure earlier = wholeSender.cause();
        if (earlier == null || earlier.kind() != failure.kind()) {
            wholeSenderOpenedAt = email.mail().readAt();
            // New emails probe at least once a minute. A probe that is refused at MAIL sends no message and uses no
            // attempt, so it costs little. One that loses its reply can cause a duplicate, so those stay far apart.
            newEmails.open(failure, failure.kind() == FailureKind.LOST_REPLY ? probes : Backoff.PAUSES);
        }
        wholeSender.open(failure, probes);
        if (failure.kind() == FailureKind.LOST_REPLY) {
            // Any lost reply postpones the backlog's probe. While new emails keep testing the provider, older ones need
            // not spend attempts on it.
            wholeSender.startInterval();
        }
    }

    /**
     * Returns the breaker that applies to the email, or null if it may be sent.
     *
     * @param resumedAt when an operator last chose Retry now
     */
    @Nullable
    Breaker breakerFor(Candidate email, Instant resumedAt) {
        Failure cause = wholeSender.cause();
        if (cause == null) {
            // Only the breakers for reply codes are open, and they hold no untried email. After Retry now, each refused
            // email gets a try too, because the operator may have fixed the problem for only some.
            boolean hasFreeTry = email.isUntried() || email.log().wasLastTriedAtOrBefore(resumedAt);
            return hasFreeTry ? null : byReplyCode.get(email.log().last().code());
        }
        boolean isNew = email.isUntried() && email.mail().dueAt().isAfter(wholeSenderOpenedAt);
        if (cause.kind() == FailureKind.LOST_REPLY) {
            return isNew ? newEmails : wholeSender;
        }
        // A bulk email must wait for a probe even if it is untried. Otherwise, a newsletter could use up the quota that
        // a held password reset is waiting for.
        if (email.isBulk() || !email.isUntried()) {
            return wholeSender;
        }
        if (cause.stage() == Stage.MESSAGE) {
            // A quota that is reported after the message may apply to one recipient, so each urgent email gets one try.
            return null;
        }
        return isNew ? newEmails : wholeSender;
    }

    /**
     * Whether the sender's emails are held for a limit on the account, such as a quota, which other senders may share.
     */
    boolean waitsForAccount() {
        Failure cause = wholeSender.cause();
        return cause != null && cause.scope() == Scope.ACCOUNT;
    }

    /** Whether a failure has opened a breaker, or kept one open, since this time on the monotonic clock. */
    boolean hasFailedSince(long time) {
        return failedAt - time >= 0;
    }

    void onHeld(Mail mail, Duration delay) {
        heldUntil.put(mail.id(), mail.readAt().plus(delay));
    }

    /**
     * Whether the email has returned before its time, which earns it an extra probe. It was probably woken because
     * another process had an email accepted, so the failure may be over. Only the first of the woken emails gets that
     * probe.
     */
    boolean takeProbeIfWokenEarly(Mail mail) {
        boolean isEarly = mail.readAt().isBefore(heldUntil.getOrDefault(mail.id(), Instant.MIN));
        if (isEarly) {
            heldUntil.clear();
        }
        return isEarly;
    }

    /** Returns whether this is the most recently queued of the untried emails seen so far, and remembers it if so. */
    boolean noteIfNewest(Candidate email) {
        if (email.isUntried()) {
            newestUntried = Math.max(newestUntried, email.position().sequence());
        }
        return email.isUntried() && email.position().sequence() == newestUntried;
    }

    /**
     * Records that other senders' emails are being accepted, and returns true the first time, so that it is logged
     * once.
     */
    boolean noteOtherSendersAccepted() {
        boolean isNews = !failsOnlyForSender;
        failsOnlyForSender = true;
        return isNews;
    }

    boolean failsOnlyForSender() {
        return failsOnlyForSender;
    }

    boolean areClosed() {
        return wholeSender.cause() == null && byReplyCode.isEmpty();
    }

    void resume() {
        wholeSender.makeProbeDue();
        newEmails.makeProbeDue();
        byReplyCode.values().forEach(Breaker::makeProbeDue);
    }
}
