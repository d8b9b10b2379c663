package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.application.outbox.internal.blame.Failure.Stage;
import dev.bookpost.application.outbox.internal.blame.FailureKind.Scope;
import dev.bookpost.domain.outbox.Mail;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The breakers of one sender, which has had nothing accepted since they opened. Not thread-safe. */
@NullMarked
final class SenderBreakers {
    /** For failures that any of the sender's emails may meet. */
    private final Breaker wholeSender;

    /** Emails that were queued after that one opened have their own probes, because the backlog may fail for its own reasons. */
    private final Breaker newEmails;

    /** For the emails whose last attempt got this reply code. */
    private final Map<Integer, Breaker> byReplyCode = new HashMap<>();

    /** When the emails that were lately held should return. */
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
     * Opens the breaker for a shared failure. A breaker stays open only while its emails keep failing in its way.
     *
     * @param log the email's attempts before this one
     * @return whether a breaker has closed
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

    /** Opens the breakers that hold any of the sender's emails. */
    void openForWholeSender(FailedEmail email, Backoff probes) {
        Failure failure = email.failure();
        Failure earlier = wholeSender.cause();
        if (earlier == null || earlier.kind() != failure.kind()) {
            wholeSenderOpenedAt = email.mail().readAt();
            newEmails.open(
                    failure,
                    failure.kind() == FailureKind.LOST_REPLY ? probes : Backoff.PAUSES); // MAIL is cheap to try
        }
        wholeSender.open(failure, probes);
        if (failure.kind() == FailureKind.LOST_REPLY) {
            wholeSender.onProbe(); // while new emails probe, the backlog saves its attempts
        }
    }

    /** Returns the breaker that is in the email's way, or null. Takes when an operator last asked to retry. */
    @Nullable
    Breaker breakerFor(Candidate email, Instant resumedAt) {
        Failure cause = wholeSender.cause();
        if (cause == null) {
            // The operator may have repaired the problem for only some of the refused emails, so each gets a try.
            boolean hasFreeTry = email.isUntried() || email.log().wasLastTriedAtOrBefore(resumedAt);
            return hasFreeTry ? null : byReplyCode.get(email.log().last().code());
        }
        boolean isNew = email.isUntried() && email.mail().dueAt().isAfter(wholeSenderOpenedAt);
        if (cause.kind() == FailureKind.LOST_REPLY) {
            return isNew ? newEmails : wholeSender;
        }
        if (email.isBulk() || !email.isUntried()) { // so a newsletter takes no quota that a held reset is waiting for
            return wholeSender;
        }
        if (cause.stage() == Stage.MESSAGE) {
            return null; // the limit may be on one recipient
        }
        return isNew ? newEmails : wholeSender;
    }

    /** Whether its emails wait for a limit that other senders may share. */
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

    /** Whether a held email is back early, as when another process has had an email accepted. That is worth one probe. */
    boolean takeProbeIfWokenEarly(Mail mail) {
        boolean isEarly = mail.readAt().isBefore(heldUntil.getOrDefault(mail.id(), Instant.MIN));
        if (isEarly) {
            heldUntil.clear();
        }
        return isEarly;
    }

    /** Remembers the newest untried email, and returns whether it is this one. */
    boolean noteIfNewest(Candidate email) {
        if (email.isUntried()) {
            newestUntried = Math.max(newestUntried, email.position().sequence());
        }
        return email.isUntried() && email.position().sequence() == newestUntried;
    }

    /** Notes that other senders' emails are accepted, and returns whether that is news. */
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
        wholeSender.resume();
        newEmails.resume();
        byReplyCode.values().forEach(Breaker::resume);
    }
}
