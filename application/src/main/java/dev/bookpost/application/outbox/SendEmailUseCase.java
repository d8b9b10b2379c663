package dev.bookpost.application.outbox;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MailProgress;
import dev.bookpost.domain.outbox.MailRules;
import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Published;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.internal.EmailNames;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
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
    private final LongSupplier clock;
    private final ProviderHealth health;
    private final Pacer pacer;
    private final Blame blame = new Blame();
    private final Holds holds;
    private final AtomicLong attempts = new AtomicLong();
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
        this.health = new ProviderHealth(clock);
        this.holds = new Holds(blame, rules, this::decrypted, clock);
    }

    /** An attempt whose reply has not been judged yet. A simulation lets time pass in between. */
    record Transmission(ClaimedEmail email, String sender, Instant startedAt, long turn, SendReceipt receipt) {}

    /** Attempts the email, unless the mail server is being left alone or the send could outlast the lease. */
    public SendResult send(ClaimedEmail email) {
        return mayStart(email) ? judge(transmit(email)) : release(email, Duration.ZERO);
    }

    /** Returns the results of the email and of the copies that are attached to it. Together they take one turn of the pace. */
    List<SendResult> sendWithCopies(ClaimedEmail first) {
        List<ClaimedEmail> emails = first.withCopies();
        if (emails.size() == 1) {
            return List.of(send(first));
        }
        if (!emails.stream().allMatch(this::mayStart)) {
            return emails.stream().map(email -> release(email, Duration.ZERO)).toList();
        }
        String sender = Origin.senderOf(decrypted(first.mail()));
        Instant startedAt = first.now();
        long turn = pacer.onStart();
        List<SendReceipt> receipts = attempt(emails);
        List<SendResult> results = new ArrayList<>();
        boolean isPaced = false;
        for (int i = 0; i < emails.size(); i++) {
            if (receipts.get(i).outcome() instanceof NotStarted) {
                results.add(release(emails.get(i), Duration.ZERO));
            } else {
                results.add(judge(new Transmission(emails.get(i), sender, startedAt, turn, receipts.get(i)), !isPaced));
                isPaced = true;
            }
        }
        if (!isPaced) {
            pacer.onFinish(new NotStarted());
        }
        return results;
    }

    Transmission transmit(ClaimedEmail email) {
        // This comes first, because an error after the attempt could lose an acceptance.
        String sender = Origin.senderOf(decrypted(email.mail()));
        return new Transmission(
                email,
                sender,
                email.now(),
                pacer.onStart(),
                attempt(List.of(email)).getFirst());
    }

    SendResult judge(Transmission transmission) {
        return judge(transmission, true);
    }

    /** The pace counts transactions, so it learns from only one of the copies that have shared one. */
    private SendResult judge(Transmission transmission, boolean setsPace) {
        ClaimedEmail email = transmission.email();
        SendOutcome outcome = transmission.receipt().outcome();
        if (gateway.captures(email.mail())) {
            return judgeCapture(transmission);
        }
        attempts.incrementAndGet();
        email.noteReceipt(transmission.receipt());
        pacer.waitFor(transmission.receipt().retryAfter());
        observer.attempted(outcome);

        Instant now = email.now();
        boolean isEvidence = Failure.kindOf(outcome) != null;
        Mail judged = isEvidence ? decrypted(email.mail()) : email.mail();
        Verdict found = blame.judge(judged, transmission.sender(), outcome, transmission.startedAt(), now);
        Verdict verdict = rules.policy().countAllFailures() ? new Verdict.AsReported() : found;
        if (rules.policy().countAllFailures() && isEvidence && Failure.stateOf(outcome) == RelayState.UNREACHABLE) {
            // There are no attempts to spare for finding out more.
            health.pause(RelayState.UNREACHABLE, outcome.reply());
        } else {
            health.learn(outcome, verdict);
        }
        if (setsPace) {
            pace(transmission, verdict);
        }
        if (isEvidence) {
            holds.onFailure();
        }
        // A failure is logged with the time of its reply instead of its claim, to show its order among acceptances.
        Mail mail = isEvidence ? email.mail().asReadAt(now.truncatedTo(ChronoUnit.MICROS)) : email.mail();
        Mail decided = mail.with(decide(email, mail, outcome, verdict), outcome.reply());
        return new SendResult(
                email, outcome instanceof Published published ? decided.publishedAt(published.position()) : decided);
    }

    /** The provider was not asked, so a capture is no evidence about it and uses none of its rate. */
    private SendResult judgeCapture(Transmission transmission) {
        Mail mail = transmission.email().mail();
        SendOutcome outcome = transmission.receipt().outcome();
        transmission.email().noteReceipt(transmission.receipt());
        observer.attempted(outcome);
        pacer.onFinish(new NotStarted());
        pacer.giveBack(transmission.turn());
        MailProgress next =
                outcome instanceof Unreachable ? excuse(mail, outcome) : rules.onOutcome(mail, outcome, false);
        return new SendResult(transmission.email(), mail.with(next, outcome.reply()));
    }

    private void pace(Transmission transmission, Verdict verdict) {
        SendOutcome outcome = transmission.receipt().outcome();
        boolean slowDown = verdict instanceof Verdict.RateLimit limit && limit.slowDown();
        pacer.onFinish(slowDown ? Rejected.because(RejectionCause.RATE_LIMIT, outcome.reply()) : outcome);
        if (!(outcome instanceof Delivered) && !isUncertain(outcome)) {
            pacer.giveBack(transmission.turn());
        }
    }

    private MailProgress decide(ClaimedEmail email, Mail mail, SendOutcome outcome, Verdict verdict) {
        if (isUncertain(outcome)) {
            return email.hasLiveKey() && isExcusedByKey(mail, verdict)
                    ? excuse(mail, outcome)
                    : rules.onOutcome(mail, outcome, false);
        }
        return switch (verdict) {
            case Verdict.AsReported reported -> rules.onOutcome(mail, outcome, false);
            case Verdict.RateLimit limit ->
                spread(
                        mail,
                        limit.slowDown() ? rules.onSuspectedRateLimit(mail, outcome.reply()) : excuse(mail, outcome));
            case Verdict.Email(int earlier)
            when outcome instanceof Rejected refusal -> rules.onOwnRejection(mail, refusal, earlier);
            case Verdict.Provider all
            when outcome instanceof Rejected refusal && Failure.isAboutRecipient(refusal) ->
                rules.onOutcome(mail, outcome, true);
            default -> excuse(mail, outcome); // also what comes before RCPT, which never counts
        };
    }

    /**
     * A retry with a live key cannot cause a duplicate, so it counts only if the provider accepts other emails. The first
     * lost reply counts unless it would be the last, because the email may later take a provider that does not know the key.
     */
    private boolean isExcusedByKey(Mail mail, Verdict verdict) {
        boolean isFirst = !mail.progress().uncertain() && mail.progress().attempts() + 1 < rules.maxAttempts();
        boolean isShared = verdict instanceof Verdict.Sender || verdict instanceof Verdict.Provider;
        return !isFirst && (isShared || !blame.hasAcceptedSinceLastAttempt(mail));
    }

    private MailProgress excuse(Mail mail, SendOutcome outcome) {
        Instant failingSince = requireNonNullElse(mail.progress().failingSince(), mail.readAt());
        return rules.onExcused(mail, outcome, Probes.gapAfter(Duration.between(failingSince, mail.readAt())));
    }

    /** Limits apply per second or per minute, so retries after exactly that long would meet the same full period. */
    private MailProgress spread(Mail mail, MailProgress next) {
        double extra = new SplittableRandom(mail.id().getLeastSignificantBits() + attempts.get()).nextDouble();
        return next.state() == MailState.PENDING
                ? next.waitingFor(
                        next.delay().plusMillis((long) (extra * next.delay().toMillis())))
                : next;
    }

    private static boolean isUncertain(SendOutcome outcome) {
        return outcome instanceof Rejected rejected && rejected.uncertain();
    }

    /** Only an application's own message can name a sender. */
    private Mail decrypted(Mail mail) {
        return MessageContent.isPayloadOf(mail) ? gateway.decrypted(mail) : mail;
    }

    /** Returns the email to the outbox without an attempt. */
    SendResult release(ClaimedEmail email, Duration delay) {
        observer.attempted(new NotStarted());
        return new SendResult(email, email.mail().with(email.mail().progress().waitingFor(delay)));
    }

    boolean mayStart(ClaimedEmail email) {
        return stoppedAt.isEmpty()
                && !isPaused()
                && email.lease().lastsAnother(settings.deadlineWithMargin())
                && !holds.isOutdated(email);
    }

    /** Whether nothing should be claimed or sent, because the provider has just failed or has asked for a pause. */
    boolean isPaused() {
        return (rules.policy().countAllFailures() ? health.isPauseFixed() : health.isPaused()) || pacer.isInLongWait();
    }

    /** Lets the next email try the provider at once. */
    void endPause() {
        health.endPause();
        pacer.endWait();
        holds.endWait();
    }

    /** Pauses the provider for a failure that it has reported after accepting an email. */
    void onReportedOutage(RelayState state, Reply reply, Duration length) {
        health.pauseFor(length, state, reply);
    }

    /** Returns how many emails it has given to the gateway. */
    long attempts() {
        return attempts.get();
    }

    Holds holds() {
        return holds;
    }

    /** Whether the last attempt failed, so that the next one should probe with a single email. */
    boolean isProbing() {
        return !rules.policy().countAllFailures() && health.outage() != null;
    }

    private List<SendReceipt> attempt(List<ClaimedEmail> emails) {
        Mail mail = emails.getFirst().mail();
        try {
            BooleanSupplier mayKeepWaiting = () -> emails.stream().allMatch(this::mayKeepWaiting);
            List<SendRequest> requests = emails.stream()
                    .map(email -> new SendRequest(email.mail(), email.idempotencyKey(), mayKeepWaiting))
                    .toList();
            List<SendReceipt> receipts = requests.size() == 1
                    ? List.of(gateway.submit(requests.getFirst()))
                    : gateway.submitTogether(requests);
            for (int i = 0; i < emails.size(); i++) {
                SendOutcome outcome = requireNonNull(receipts.get(i).outcome(), "The gateway returned null");
                if (outcome instanceof Rejected || outcome instanceof Unreachable) {
                    requireNonNull(outcome.reply(), "The gateway returned a failure without a reply");
                }
            }
            return receipts;
        } catch (Throwable e) { // also an Error: without a result, the email would stay in flight
            log.atError()
                    .addKeyValue("mail", mail.id())
                    .setCause(e)
                    .log("The gateway failed on email {}", EmailNames.of(mail));
            Reply reply = new Reply(0, "The sender failed. See the log for the cause.");
            return Collections.nCopies(emails.size(), new SendReceipt(new Rejected(reply, null, false, true)));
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

    ProviderHealth health() {
        return health;
    }

    Pacer pacer() {
        return pacer;
    }
}
