package dev.bookpost.application.outbox.dispatch;

import static java.util.Objects.requireNonNull;

import dev.bookpost.application.outbox.blame.FailurePolicy;
import dev.bookpost.application.outbox.blame.PayloadFields;
import dev.bookpost.application.outbox.pacing.Pacer;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.MessageContent;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.NotStarted;
import dev.bookpost.domain.outbox.SendOutcome.Published;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.SendReceipt;
import dev.bookpost.domain.outbox.SendRequest;
import dev.bookpost.domain.outbox.rules.MailRules;
import dev.bookpost.domain.outbox.runtime.EmailNames;
import dev.bookpost.domain.outbox.runtime.IncompatibleLibraryError;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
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
    private final Pacer pacer;
    private final FailurePolicy policy;
    private final AtomicBoolean hasLoggedIncompatibility = new AtomicBoolean();
    private volatile OptionalLong stoppedAt = OptionalLong.empty();

    /** Takes the monotonic clock by which sending is paced. */
    SendEmailUseCase(
            MailGateway gateway,
            FailurePolicy.Setup setup,
            DispatcherSettings settings,
            DispatchObserver observer,
            LongSupplier clock) {
        this.clock = clock;
        this.gateway = gateway;
        this.rules = setup.rules();
        this.settings = settings;
        this.observer = new GuardedObserver(observer);
        this.pacer = new Pacer(settings.maxPerSecond(), clock);

        this.policy = new FailurePolicy(setup, this::decrypted, clock);
    }

    /** An attempt whose reply has not been judged yet. A simulation lets time pass in between. */
    record Transmission(ClaimedEmail email, String sender, Instant startedAt, long turn, SendReceipt receipt) {}

    /** Attempts the email, unless the mail server is being left alone or the send could outlast the lease. */
    public SendResult send(ClaimedEmail email) {
        return mayStart(email) ? judge(transmit(email)) : release(email, Duration.ZERO);
    }

    /** Returns the results of the email and of the siblings that are attached to it. Together they take one turn of the pace. */
    List<SendResult> sendWithSiblings(ClaimedEmail first) {
        List<ClaimedEmail> emails = first.withSiblings();
        if (emails.size() == 1) {
            return List.of(send(first));
        }
        if (!emails.stream().allMatch(this::mayStart)) {
            return emails.stream().map(email -> release(email, Duration.ZERO)).toList();
        }
        String sender = PayloadFields.senderOf(decrypted(first.mail()));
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
        String sender = PayloadFields.senderOf(decrypted(email.mail()));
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

    /** The pace counts transactions, so it learns from only one of the siblings that have shared one. */
    private SendResult judge(Transmission transmission, boolean setsPace) {
        ClaimedEmail email = transmission.email();
        SendOutcome outcome = transmission.receipt().outcome();
        email.noteReceipt(transmission.receipt());
        observer.attempted(outcome);
        if (gateway.captures(email.mail())) { // it uses none of the provider's rate
            pacer.onFinish(new NotStarted());
            pacer.returnTurn(transmission.turn());
            return new SendResult(email, policy.judgeCapture(email.mail(), outcome));
        }
        pacer.obeyRetryAfter(transmission.receipt().retryAfter());
        FailurePolicy.Judgement judgement = policy.judge(new FailurePolicy.Attempted(
                email.mail(),
                transmission.sender(),
                email.isRepeatDeduplicated(),
                outcome,
                transmission.startedAt(),
                email.now()));
        if (setsPace) {
            pace(transmission, judgement.outcomeForPacer());
        }
        email.noteWait(judgement.mark());
        Mail decided = judgement.mail();
        return new SendResult(
                email, outcome instanceof Published published ? decided.publishedAt(published.position()) : decided);
    }

    private void pace(Transmission transmission, SendOutcome outcomeForPacer) {
        SendOutcome outcome = transmission.receipt().outcome();

        pacer.onFinish(outcomeForPacer);
        if (!(outcome instanceof Delivered) && !(outcome instanceof Rejected rejected && rejected.uncertain())) {
            pacer.returnTurn(transmission.turn());
        }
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
                && !policy.isAdmissionOutdated(email.mail(), email.claimedAt());
    }

    /** Whether nothing should be claimed or sent, because the provider has just failed or has asked for a pause. */
    boolean isPaused() {
        return policy.isPaused() || pacer.isInLongRetryAfter();
    }

    /** Lets the next email try the provider at once. */
    void endPause() {
        policy.resume();
        pacer.endRetryAfter();
    }

    /** Whether the last attempt failed, so that the next one should probe with a single email. */
    boolean isProbing() {
        return !rules.policy().countAllFailures() && policy.status().pauseCause() != null;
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
        } catch (IncompatibleLibraryError e) {
            if (!hasLoggedIncompatibility.getAndSet(true)) {
                log.error("Email {} stays queued. {}", EmailNames.of(mail), e.getMessage(), e);
            }
            // As with a missing key, this process cannot send the email, and nothing was attempted.
            Reply reply = new Reply(0, String.valueOf(e.getMessage()));
            return Collections.nCopies(
                    emails.size(), new SendReceipt(Rejected.because(RejectionCause.MISSING_KEY, reply)));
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

    FailurePolicy policy() {
        return policy;
    }

    Pacer pacer() {
        return pacer;
    }
}
