package dev.bookpost.application.outbox.blame;

import dev.bookpost.application.outbox.blame.Diagnosis.Verdict;
import dev.bookpost.application.outbox.blame.Failure.Stage;
import dev.bookpost.application.outbox.blame.FailureKind.Failover;
import dev.bookpost.application.outbox.blame.FailureKind.Scope;
import dev.bookpost.application.outbox.heldemails.HeldEmails;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.store.WaitRepository;
import dev.bookpost.domain.outbox.store.WaitRepository.Position;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides, for one provider, whether an email may be sent now and what becomes of it after an attempt.
 *
 * <p>For example, the dispatcher claims Ann's email and calls {@link #admit}, which says to send it. The server answers
 * {@code 554}, and {@link #judge} returns the email with one attempt used and a retry in a minute. If Bob's and Cat's
 * emails get that reply too, {@code admit} starts to hold such emails when they return.
 *
 * <p>Several threads may call it. Its lock guards the other classes of this package, which have none of their own.
 */
@NullMarked
public final class FailurePolicy {
    private final MailRules rules;
    private final UnaryOperator<Mail> decrypt;
    private final ProviderRole role;
    private final boolean countsAllFailures;
    private final HeldEmails held;
    private final Retries retries;
    private final Blame blame;
    private final Holds holds;
    private final Health health;

    /**
     * Creates a policy that has seen no attempt.
     *
     * @param decrypt makes an email's contents readable, because they hold its sender
     * @param clock monotonic, in nanoseconds
     */
    public FailurePolicy(Setup setup, UnaryOperator<Mail> decrypt, LongSupplier clock) {
        this.decrypt = decrypt;
        rules = setup.rules();
        role = setup.role();
        countsAllFailures = rules.policy().countAllFailures();
        held = setup.held();
        retries = new Retries(rules, setup.retryFor());
        blame = new Blame(retries);
        holds = new Holds(blame, retries, held, clock);
        // The short pauses find the end of a quota sooner. With count-all-failures they would gain nothing, because
        // emails are claimed during those pauses anyway, and each extra probe would cost an attempt.
        health = new Health(countsAllFailures ? Backoff.PAUSES : Backoff.ACCOUNT_PAUSES, clock);
    }

    /** Which side of a failover this policy is on. With {@code ONLY}, there is no other provider. */
    public enum ProviderRole {
        ONLY,
        PRIMARY,
        FALLBACK
    }

    /**
     * What a policy is built from. A dispatcher's two providers differ only in their role.
     *
     * @param retryFor the setting {@code retry-for}: how long refused emails are retried, or null to count their
     *     attempts
     * @param held shared by both providers, so that one can wake the emails that the other has put back
     */
    public record Setup(MailRules rules, @Nullable Duration retryFor, HeldEmails held, ProviderRole role) {
        public Setup(MailRules rules, @Nullable Duration retryFor) {
            this(rules, retryFor, new HeldEmails(), ProviderRole.ONLY);
        }

        public Setup withRole(ProviderRole newRole) {
            return new Setup(rules, retryFor, held, newRole);
        }
    }

    /**
     * A finished attempt. Its times are by the database's clock.
     *
     * @param isRepeatDeduplicated whether the provider would ignore a repeat of this email, because of its idempotency
     *     key
     */
    public record Attempted(
            Mail mail,
            String sender,
            boolean isRepeatDeduplicated,
            SendOutcome outcome,
            Instant startedAt,
            Instant endedAt) {}

    /**
     * What the dispatcher should do after an attempt.
     *
     * @param mail the email to save, with its new state and log
     * @param outcomeForPacer what to tell the pacer. It differs from the real outcome if, for example, an unknown reply
     *     has turned out to be a rate limit
     * @param mark why the email now waits, which is saved with it. Null leaves the saved mark as it is
     */
    public record Judgement(Mail mail, SendOutcome outcomeForPacer, WaitRepository.@Nullable Wait mark) {}

    /**
     * The provider's condition, from which the dispatcher chooses a provider and reports to operators.
     *
     * @param pauseCause the failure that paused it. It stays set between pauses, until a probe gets a different result
     * @param isInPause whether a pause is running, so that not even a probe is due
     * @param isCutOff whether there is a {@code pauseCause} that another provider could avoid, such as a refused
     *     connection. The fallback is then offered emails first
     * @param isDown whether emails should take the fallback. It is also true without a pause, as when every email has
     *     got {@code 554} for half a minute
     * @param isHolding whether emails have recently been waiting for an outage that does not pause the provider
     * @param recentState what operators see. An outage is forgotten two minutes after the last email stopped waiting
     *     for it
     * @param lastFailure the pause or outage that the latest attempts showed, however long ago they were
     * @param lastError the text of that failure, or else of the latest one
     * @param attempts how many attempts this policy has judged
     */
    public record Status(
            @Nullable RelayState pauseCause,
            boolean isInPause,
            boolean isCutOff,
            boolean isDown,
            boolean isHolding,
            RelayState recentState,
            @Nullable RelayState lastFailure,
            @Nullable String lastError,
            long attempts) {}

    /**
     * Decides whether an email that is being claimed is sent, held or offered to the other provider. For example, while
     * a sender is blocked, this lets one of its emails through as a probe now and then, and holds the others.
     *
     * @param position the email's priority and place in the queue. Getting it takes a query, so that is done only if
     *     the email may be held
     * @param isRepeatDeduplicated whether this provider would ignore a repeat of this email
     * @param canFailOver whether the other provider is ready, and the email is allowed to use it
     */
    public Decision admit(Mail mail, Supplier<Position> position, boolean isRepeatDeduplicated, boolean canFailOver) {
        Optional<Attempt> refusal = role == ProviderRole.FALLBACK
                ? Fallback.refusalOf(mail, held.resumedAt(), retries.giveUpAfter())
                : Optional.empty();
        if (refusal.isPresent()) {
            return canFailOver ? Decision.FAIL_OVER : Fallback.waitForPrimary(mail, refusal.get());
        }
        // The primary passes on the emails that should skip it. The fallback passes back an email that has failed here,
        // which happens when an uncertain email has waited out its hour.
        if (canFailOver
                && (role == ProviderRole.PRIMARY
                        ? prefersFallback(mail)
                        : !logOf(mail).isEmpty())) {
            return Decision.FAIL_OVER;
        }
        String sender = senderIfMayBeHeld(mail);
        if (sender == null) {
            return Decision.SEND;
        }
        return admit(new Candidate(mail, sender, logOf(mail), position.get(), isRepeatDeduplicated, canFailOver));
    }

    private synchronized Decision admit(Candidate email) {
        Decision decision = holds.admit(email, status().isDown());
        if (decision instanceof Decision.Wait wait) {
            health.keepShowingFailure(wait.progress().delay());
        }
        return decision;
    }

    /**
     * Whether an email should skip the primary: its latest failure asked for that, it would waste an attempt as a
     * probe, or the primary has just lost a reply.
     */
    private synchronized boolean prefersFallback(Mail mail) {
        boolean wouldWasteAttemptAsProbe = countsAllFailures && mail.progress().attempts() > 0 && status().isCutOff();
        return Fallback.isRequested(mail) || wouldWasteAttemptAsProbe || health.hasRecentlyLostReply();
    }

    /**
     * Returns the email's sender, or null if the email cannot be held. Finding the sender can mean decrypting the
     * email, so that is done outside the lock, and not at all while nothing is failing.
     */
    private @Nullable String senderIfMayBeHeld(Mail mail) {
        if (!mayHold(mail, null)) {
            return null;
        }
        String sender = PayloadFields.senderOf(decrypt.apply(mail));
        return mayHold(mail, sender) ? sender : null;
    }

    private synchronized boolean mayHold(Mail mail, @Nullable String sender) {
        return !countsAllFailures && holds.mayHold(mail, sender);
    }

    /**
     * Whether a failure since the email's claim means that it should be put back and claimed again, instead of being
     * sent. For example, twenty emails are claimed together, and the first finds their sender blocked at MAIL. The
     * other nineteen should be held.
     *
     * @param claimedAt by the monotonic clock
     */
    public boolean isAdmissionOutdated(Mail mail, long claimedAt) {
        synchronized (this) {
            if (!health.hasFailedSince(claimedAt)) {
                return false;
            }
        }
        String sender = senderIfMayBeHeld(mail);
        synchronized (this) {
            return sender != null
                    && holds.isAdmissionOutdated(
                            new Candidate(mail, sender, logOf(mail), Position.UNKNOWN, false, false), claimedAt);
        }
    }

    /** Decides what becomes of an email after an attempt, and opens or closes breakers accordingly. */
    public Judgement judge(Attempted attempt) {
        Mail mail = attempt.mail();
        SendOutcome outcome = attempt.outcome();
        WaitRepository.Wait mark = null;
        switch (outcome) {
            case SendOutcome.Delivered delivered -> onAccepted(attempt);
            case SendOutcome.Published published -> onAccepted(attempt);
            case SendOutcome.NotStarted notStarted -> {}
            case SendOutcome.Unsendable unsendable -> mark = WaitRepository.Wait.NONE; // it could not be composed
            case Rejected rejected
            when rejected.cause() == RejectionCause.MISSING_KEY ->
                mark = notHeld(rejected.cause().name());
            default -> {
                return onFailure(failedEmailOf(attempt), attempt.isRepeatDeduplicated());
            }
        }
        return new Judgement(mail.with(rules.onOutcome(mail, outcome, false), outcome.reply()), outcome, mark);
    }

    private FailedEmail failedEmailOf(Attempted attempt) {
        // The attempt is logged with the time of its reply, not of its claim, because Blame needs to know whether
        // another email was accepted before or after it.
        Mail mail = attempt.mail().asReadAt(attempt.endedAt().truncatedTo(ChronoUnit.MICROS));
        Failure failure = Failure.of(attempt.outcome());
        String messageKey = failure.stage() == Stage.MESSAGE
                ? PayloadFields.messageOf(decrypt.apply(mail))
                : mail.id().toString();
        AttemptLog sameCode = logOf(mail).withCode(failure.reply().code());
        Duration failingFor = sameCode.isEmpty() ? Duration.ZERO : Retries.failingFor(mail);
        return new FailedEmail(
                mail,
                attempt.sender(),
                messageKey,
                failure.afterFailingFor(failingFor),
                sameCode,
                sameCode.withReply(failure.reply()));
    }

    private synchronized void onAccepted(Attempted attempt) {
        health.onAccepted();
        boolean hasClosed = blame.onAccepted(attempt, logOf(attempt.mail())) && holds.onAccepted(attempt.sender());
        // An email with a log has failed or been held before, perhaps in another process. So others may be waiting
        // although no breaker was open here.
        boolean hasWaited = !attempt.mail().log().isEmpty();
        if (attempt.outcome() instanceof SendOutcome.Delivered && (hasClosed || hasWaited)) {
            held.onRecovery(attempt.sender(), role != ProviderRole.FALLBACK);
        }
    }

    private synchronized Judgement onFailure(FailedEmail email, boolean isRepeatDeduplicated) {
        Diagnosis diagnosis = blame.diagnose(email);
        boolean pauses = pauses(diagnosis);
        health.onFailure(diagnosis, pauses, isShownAsOutage(diagnosis));
        if (holds.onFailure(diagnosis, logOf(email.mail()), probesAfter(email.failure(), isRepeatDeduplicated))) {
            held.onRecovery(email.sender(), false);
        }

        MailProgress next = retries.after(diagnosis, isRepeatDeduplicated);
        Mail decided = role == ProviderRole.FALLBACK
                ? Fallback.afterFailure(diagnosis, next, countsAllFailures)
                : AttemptLog.append(email.mail(), next, email.failure().reply());
        health.keepShowingFailure(
                pauses ? Backoff.PAUSES.longest() : decided.progress().delay());
        if (!Retries.isUncounted(email.mail(), decided.progress())) {
            return new Judgement(decided, outcomeForPacer(diagnosis), WaitRepository.Wait.NONE);
        }
        if (needsFallback(diagnosis)) {
            decided = Fallback.request(decided, email.failure());
        }
        String cause = causeOf(diagnosis, decided);
        boolean canReturnToPrimary =
                role == ProviderRole.FALLBACK && !decided.progress().uncertain();
        return new Judgement(
                decided, outcomeForPacer(diagnosis), canReturnToPrimary ? holdForPrimary(cause) : notHeld(cause));
    }

    /**
     * Returns the mark for an email that has failed at the fallback, so that the primary's next acceptance wakes it
     * before its retry is due. A request to wake such emails that is still pending is cancelled, because it predates
     * this failure.
     */
    private WaitRepository.Wait holdForPrimary(String cause) {
        held.stopWaking(HeldEmails.NEEDS_PRIMARY);
        return new WaitRepository.Wait(cause, HeldEmails.NEEDS_PRIMARY);
    }

    /**
     * Whether the failure pauses the whole provider. Usually Blame decides that. With {@code count-all-failures}, a
     * reply that only looks like an outage is enough, because finding out with more emails would use up their attempts.
     */
    private boolean pauses(Diagnosis diagnosis) {
        Failure failure = diagnosis.failure();
        boolean soundsLikeOutage = failure.scope() == Scope.ACCOUNT
                ? failure.failover() == Failover.AT_ONCE
                : failure.scope() == Scope.SENDER && failure.state() == RelayState.UNREACHABLE;
        return diagnosis.verdict() == Verdict.PROVIDER || (countsAllFailures && soundsLikeOutage);
    }

    /**
     * Whether operators are told that the provider is failing. A failure that may be about the email, such as one lost
     * reply, is shown only after it has lasted, or once it moves emails to the fallback.
     */
    private boolean isShownAsOutage(Diagnosis diagnosis) {
        boolean isClear = (diagnosis.hasLasted() || !diagnosis.failure().kind().mayBeAboutEmail())
                && !blame.mayBeCausedByRecipients(diagnosis.failure());
        boolean movesEmails = role == ProviderRole.PRIMARY && diagnosis.isDown();
        return (diagnosis.isOutage() && isClear) || movesEmails;
    }

    /**
     * Returns the intervals between probes. They are longer after a lost reply, because each probe may become a
     * duplicate. Only a provider that deduplicates and has no fallback avoids that: the other provider would not know
     * the key.
     */
    private Backoff probesAfter(Failure failure, boolean isRepeatDeduplicated) {
        boolean isRisky =
                failure.kind() == FailureKind.LOST_REPLY && !(isRepeatDeduplicated && role == ProviderRole.ONLY);
        return isRisky ? Backoff.LOST_REPLY_PROBES : Backoff.PROBES;
    }

    /**
     * Whether to send this email to the fallback, because it failed in an outage of the primary. A pause needs no such
     * request, because the dispatcher then gives every email to the fallback.
     */
    private boolean needsFallback(Diagnosis diagnosis) {
        boolean joinsOutage = diagnosis.verdict() == Verdict.SHARED
                && diagnosis.failure().failover() != Failover.NEVER
                && status().isDown();
        return role == ProviderRole.PRIMARY && (diagnosis.isDown() || joinsOutage);
    }

    /**
     * Returns what the pacer should hear about a failure: a rate limit if the verdict is {@code TOO_FAST}, and
     * otherwise that nothing was sent. So a "rate limit" that lets no email through for a minute stops slowing the
     * pace, and is handled by a breaker.
     */
    private SendOutcome outcomeForPacer(Diagnosis diagnosis) {
        Failure failure = diagnosis.failure();
        if (countsAllFailures
                || (diagnosis.verdict() == Verdict.TOO_FAST && failure.kind() == FailureKind.RATE_LIMIT)) {
            return failure.outcome();
        }
        return diagnosis.verdict() == Verdict.TOO_FAST
                ? Rejected.because(RejectionCause.RATE_LIMIT, failure.reply())
                : new SendOutcome.NotStarted();
    }

    /**
     * Returns the cause under which a waiting email is saved. It decides whether operators are told of the delay:
     * throttling and greylisting are normal, but "greylisting" that lasts over an hour is reported as a server error.
     */
    private static String causeOf(Diagnosis diagnosis, Mail mail) {
        Failure failure = diagnosis.failure();
        if (diagnosis.verdict() == Verdict.TOO_FAST) {
            return DelayRule.THROTTLING;
        }
        if (failure.outlastsGreylisting(Retries.failingFor(mail))) {
            return FailureKind.SERVER_ERROR.name();
        }
        return diagnosis.failsOnlyForSender() ? DelayRule.SENDER : failure.cause();
    }

    /**
     * Returns the mark of an email that waits for its own retry. It has a cause but no party, unlike {@code Wait.NONE},
     * which removes the mark.
     */
    private static WaitRepository.Wait notHeld(String cause) {
        return new WaitRepository.Wait(cause, WaitRepository.Wait.NOT_HELD);
    }

    private AttemptLog logOf(Mail mail) {
        return AttemptLog.of(mail, role == ProviderRole.FALLBACK);
    }

    /**
     * Decides what becomes of an email that was captured, which means stored for the console's inbox instead of being
     * sent. The provider was not involved, so no breaker opens or closes.
     */
    public Mail judgeCapture(Mail mail, SendOutcome outcome) {
        MailProgress next = outcome instanceof Unreachable
                ? rules.onExcused(mail, outcome, Backoff.PROBES.after(Retries.failingFor(mail)))
                : rules.onOutcome(mail, outcome, false);
        return mail.with(next, outcome.reply());
    }

    /**
     * Whether nothing should be claimed or sent for the moment. With {@code count-all-failures}, emails are tried
     * during an outage too, so only a fixed pause stops them.
     */
    public synchronized boolean isPaused() {
        return countsAllFailures ? health.isInFixedPause() : health.isPaused();
    }

    public synchronized Status status() {
        return health.status();
    }

    /**
     * Pauses the provider for a fixed time. For example, a provider that accepts emails and then reports that its quota
     * is used up cannot be probed, so it is paused until the quota resets.
     */
    public synchronized void pauseFor(Duration length, RelayState state, Reply reply) {
        health.pauseFor(Failure.of(new Unreachable(reply, state)), length);
    }

    /**
     * Ends the pause and makes every probe due, because an operator chose Retry now or the provider's settings changed.
     */
    public synchronized void resume() {
        health.resume();
        holds.resume();
    }
}
