package dev.bookpost.application.outbox;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.UnknownReplies.Verdict;
import dev.bookpost.domain.outbox.DispatcherReport;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Published;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Step two: hands one claimed email to the gateway and decides what the reply means. It has no access to the database,
 * so no connection is held while the mail server is slow. Several threads may call it at once.
 */
@NullMarked
public final class SendEmailUseCase {

    private static final Logger log = LoggerFactory.getLogger(SendEmailUseCase.class);

    private final MailGateway gateway;
    private final MailRules rules;
    private final DispatcherSettings settings;
    private final DispatchObserver observer;
    private final RelayHealth health = new RelayHealth();
    private final LongSupplier clock;
    private final Pacer pacer;
    private final UnknownReplies unknownReplies;
    private final AtomicLong attempts = new AtomicLong();
    private final Silence silence;
    private volatile OptionalLong stoppedAt = OptionalLong.empty();

    public SendEmailUseCase(
            MailGateway gateway, MailRules rules, DispatcherSettings settings, DispatchObserver observer) {
        this(gateway, rules, settings, observer, System::nanoTime);
    }

    /** Takes the monotonic clock by which sending is paced. */
    SendEmailUseCase(
            MailGateway gateway,
            MailRules rules,
            DispatcherSettings settings,
            DispatchObserver observer,
            LongSupplier clock) {
        this.clock = clock;
        this.gateway = gateway;
        this.rules = rules;
        this.settings = settings;
        this.observer = new GuardedObserver(observer);
        this.pacer = new Pacer(settings.maxPerSecond(), clock);
        this.silence = new Silence(clock);
        this.unknownReplies = new UnknownReplies(pacer, clock);
    }

    /** Attempts the email, unless the mail server is being left alone or the send could outlast the lease. */
    public SendResult send(ClaimedEmail email) {
        if (!mayStart(email)) {
            return release(email, Duration.ZERO);
        }
        Mail mail = email.mail();
        pacer.onStart();
        SendReceipt receipt = attempt(email);
        SendOutcome outcome = receipt.outcome();
        silence.learn(outcome);
        attempts.incrementAndGet();
        email.noteReceipt(receipt);
        pacer.holdFor(receipt.retryAfter());
        observer.attempted(outcome);
        Mail decided = mail.with(unknownReplies.spread(mail, outcome, decide(mail, outcome)), outcome.reply());
        if (outcome instanceof Published published) {
            decided = decided.publishedAt(published.position());
        }
        return new SendResult(email, decided);
    }

    /** Tells the pacer and the health record what the outcome means, and applies the rules. */
    private MailProgress decide(Mail mail, SendOutcome outcome) {
        Verdict verdict = rules.policy().countAllFailures() ? new Verdict.None() : unknownReplies.judge(mail, outcome);
        if (verdict instanceof Verdict.RateLimit limit) {
            Rejected throttled = Rejected.because(RejectionCause.RATE_LIMIT, outcome.reply());
            pacer.onFinish(limit.slowDown() ? throttled : outcome);
            health.learn(mail.id(), throttled);
            return rules.onSuspectedRateLimit(mail, outcome.reply());
        }
        pacer.onFinish(outcome);
        boolean serverIsAtFault = health.learn(mail.id(), outcome) || verdict instanceof Verdict.ServerFault;
        return verdict instanceof Verdict.EmailFault fault
                ? rules.onOwnRejection(mail, (Rejected) outcome, fault.earlierRefusals())
                : rules.onOutcome(mail, outcome, serverIsAtFault);
    }

    /** Returns the email to the outbox without an attempt. */
    SendResult release(ClaimedEmail email, Duration delay) {
        observer.attempted(new NotStarted());
        return new SendResult(email, email.mail().with(email.mail().progress().waitingFor(delay)));
    }

    boolean mayStart(ClaimedEmail email) {
        return stoppedAt.isEmpty() && !isPaused() && email.lease().lastsAnother(settings.deadlineWithMargin());
    }

    /** Whether nothing should be claimed or sent, because the provider has just failed or has asked for a pause. */
    boolean isPaused() {
        return (!rules.policy().countAllFailures() && health.isPaused()) || pacer.isOnLongHold();
    }

    /** Lets the next email try the provider at once. */
    void endPause() {
        health.endPause();
        pacer.endHold();
        silence.endWait();
    }

    /** Returns how many emails it has given to the gateway. */
    long attempts() {
        return attempts.get();
    }

    Silence silence() {
        return silence;
    }

    /** Whether the last attempt failed, so that the next one should probe with a single email. */
    boolean isProbing() {
        return !rules.policy().countAllFailures() && health.isUnproved();
    }

    private SendReceipt attempt(ClaimedEmail email) {
        Mail mail = email.mail();
        try {
            SendReceipt receipt =
                    gateway.submit(new SendRequest(mail, email.idempotencyKey(), () -> mayKeepWaiting(email)));
            SendOutcome outcome = requireNonNull(receipt.outcome(), "The gateway returned null");
            if (outcome instanceof Rejected || outcome instanceof Unreachable) {
                requireNonNull(outcome.reply(), "The gateway returned a failure without a reply");
            }
            return receipt;
        } catch (Throwable e) { // also an Error: without a result, the email would stay in flight
            log.atError().addKeyValue("mail", mail.id()).setCause(e).log("The gateway failed on email {}", mail.id());
            return new SendReceipt(
                    new Rejected(new Reply(0, "The sender failed. See the log for the cause."), null, false, true));
        }
    }

    private boolean mayKeepWaiting(ClaimedEmail email) {
        OptionalLong stop = stoppedAt;
        boolean shutdownIsOverdue = stop.isPresent()
                && clock.getAsLong() - stop.getAsLong()
                        > settings.deadlineWithMargin().toNanos();
        return !shutdownIsOverdue && email.lease().lastsAnother(settings.margin());
    }

    /** Starts no further sends, and limits how long those in flight may still wait. */
    void stop() {
        stoppedAt = OptionalLong.of(clock.getAsLong());
    }

    RelayHealth health() {
        return health;
    }

    Pacer pacer() {
        return pacer;
    }

    /** Takes what a gateway knows of without having sent anything. */
    DispatcherReport report(int slowSends, Optional<Unreachable> problem) {
        RelayState state = health.state();
        String error = health.lastError();
        if (problem.isPresent() && problem.get().why().severity() >= state.severity()) {
            state = problem.get().why();
            error = problem.get().reply().text();
        } else if (state == RelayState.REACHABLE && pacer.isThrottled()) {
            state = RelayState.THROTTLED;
        }
        return new DispatcherReport(state, error, pacer.acceptedPerSecond(), slowSends);
    }
}
