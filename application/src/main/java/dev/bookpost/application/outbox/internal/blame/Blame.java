package dev.bookpost.application.outbox.internal.blame;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whose fault a provider's failures are. It needs no wordings, only what happens to other emails:
 *
 * <ul>
 *   <li><b>The provider's,</b> if several messages fail in a row and none is accepted.
 *   <li><b>The sender's,</b> if that happens to one sender while others are accepted.
 *   <li><b>A rate limit,</b> if emails keep being accepted after they drew the reply.
 *   <li><b>The email's</b> otherwise, and also if it draws a reply again after others were accepted.
 * </ul>
 *
 * <p>Earlier failures are read from the email's log, so they are known whichever process saw them. {@link Holds} acts on
 * the result.
 */
@NullMarked
final class Blame {

    /** Log filters know this name. */
    private static final Logger log = LoggerFactory.getLogger("dev.bookpost.application.outbox.Blame");

    /** How many senders and replies are remembered. */
    private static final int MEMORY = 1_000;

    /** A provider that has accepted an email this recently is not down. */
    static final Duration ACCEPTING_WITHIN = Duration.ofSeconds(3);

    /** The same, for a reply that has been mixed with acceptances. Many rate limits apply per minute. */
    static final Duration MIXED_WITHIN = Duration.ofMinutes(2);

    private static final Verdict AS_REPORTED = new Verdict.AsReported();

    private final ConsecutiveFailures provider = new ConsecutiveFailures();
    private final SequencedMap<String, ConsecutiveFailures> senders = new LinkedHashMap<>();
    private final SequencedMap<String, ReplyHistory> replies = new LinkedHashMap<>();
    private final RecipientRefusals recipients = new RecipientRefusals();
    private final boolean countsAllFailures;

    Blame(boolean countsAllFailures) {
        this.countsAllFailures = countsAllFailures;
    }

    /** A failure, whose scope may have changed, and whose fault it is. */
    record Finding(Failure failure, Verdict verdict) {}

    /** Decides whose fault a failure is, and remembers it for the next ones. */
    Finding judge(Mail mail, Failure failure) {
        Finding finding = switch (failure.scope()) {
            case ACCOUNT -> onAccountFailure(mail, failure);
            case EMAIL ->
                new Finding(
                        failure,
                        failure.stage() == Failure.Stage.RCPT ? onRecipientRefused(mail, failure) : AS_REPORTED);
            default -> new Finding(failure, onFailure(mail, failure));
        };
        if (failure.outcome() instanceof Rejected) {
            provider.probes().onRefusal(mail);
            senders.getOrDefault(failure.sender(), provider).probes().onRefusal(mail);
        }
        return finding;
    }

    private Verdict onRecipientRefused(Mail mail, Failure failure) {
        receive(mail, failure);
        return recipients.add(mail.id(), failure) ? new Verdict.Provider() : AS_REPORTED;
    }

    /**
     * Believes a limit on the whole account for a minute. If the provider has seen the email, the limit may really be on one
     * sender or recipient, so the pause then becomes a hold, which other parties can get past.
     */
    private Finding onAccountFailure(Mail mail, Failure failure) {
        ReplyHistory reply = receive(mail, failure);
        Verdict verdict = failure.outcome() instanceof Unreachable ? onUnreachable(mail, failure, reply) : AS_REPORTED;
        if (!verdict.equals(AS_REPORTED)
                || failure.stage() == Failure.Stage.CONNECT
                || !reply.isLasting()
                || countsAllFailures) {
            return new Finding(failure, verdict);
        }
        Failure lasting = failure.asLastingLimit();
        Verdict shared = addToStreaks(mail, lasting, remember(senders, failure.sender(), ConsecutiveFailures::new));
        return new Finding(
                lasting,
                shared instanceof Verdict.Provider ? AS_REPORTED : requireNonNullElse(shared, new Verdict.Email(0)));
    }

    private ReplyHistory receive(Mail mail, Failure failure) {
        ReplyHistory reply = rememberReply(failure.signature(), failure.at());
        reply.onReceived(
                failure.messageKey(),
                failure.at(),
                AttemptLog.attemptsOf(mail).stream().anyMatch(failure::repeats),
                remember(senders, failure.sender(), ConsecutiveFailures::new).acceptedAt());
        return reply;
    }

    /** Returns what has become of the emails that got this failure's reply. */
    ReplyHistory historyOf(Failure failure) {
        return rememberReply(failure.signature(), failure.at());
    }

    /**
     * Learns from an accepted email, and returns whether that ends a run of failures. A server that denies relaying still accepts
     * emails to its own domain, so those prove nothing about other domains.
     */
    boolean onAccepted(Mail mail, String sender, boolean isLocal, Instant startedAt) {
        recipients.clear(domain -> !isLocal || domain.equals(mail.recipientDomain()));
        Failure latest = provider.latest();
        if (isLocal
                && latest != null
                && latest.scope() == Failure.Scope.MESSAGE
                && !latest.recipientDomain().equals(mail.recipientDomain())) {
            return false;
        }
        AttemptLog.attemptsOf(mail).stream()
                .map(attempt -> Failure.signature(attempt.code(), attempt.text()))
                .distinct()
                .forEach(signature -> rememberReply(signature, startedAt).onAcceptedOnRetry(startedAt));
        ConsecutiveFailures own = remember(senders, sender, ConsecutiveFailures::new);
        boolean wasFailing = latest != null || own.latest() != null;
        if (own.isOnlySenderFailing()) {
            log.info("Emails from {} are accepted again", nameOf(sender));
        }
        provider.onAccepted(mail, startedAt);
        own.onAccepted(mail, startedAt);
        return wasFailing;
    }

    private static String nameOf(String sender) {
        return sender.isEmpty() ? "the default sender" : sender;
    }

    /** These replies are taken at their word, unless other emails are accepted meanwhile. */
    private Verdict onUnreachable(Mail mail, Failure failure, ReplyHistory reply) {
        if (provider.is(Failure.Scope.LOST_REPLY)) {
            provider.clear(); // probing is free again
        }
        Reply refusal = failure.reply();
        if (refusal.code() < 400) {
            return AS_REPORTED;
        }

        if (reply.isDrawnBySeveral()) { // as by a limit on connections
            boolean isAccepting = provider.acceptedAt().plus(ACCEPTING_WITHIN).isAfter(failure.at());
            return isAccepting && failure.state() == RelayState.UNREACHABLE ? new Verdict.RateLimit(true) : AS_REPORTED;
        }
        Instant failingSince = mail.progress().failingSince(); // the log keeps only the latest attempts
        boolean failedBefore = failingSince != null && !failingSince.isAfter(provider.acceptedAt());
        boolean isRepeat = AttemptLog.attemptsOf(mail).stream()
                .filter(attempt -> attempt.code() == refusal.code())
                .anyMatch(attempt -> failedBefore || !attempt.at().isAfter(provider.acceptedAt()));
        return isRepeat && !reply.isTemporary() ? new Verdict.Email(0) : AS_REPORTED;
    }

    private Verdict onFailure(Mail mail, Failure failure) {
        ConsecutiveFailures sender = remember(senders, failure.sender(), ConsecutiveFailures::new);
        int earlier = (int)
                AttemptLog.attemptsOf(mail).stream().filter(failure::repeats).count();
        ReplyHistory reply = receive(mail, failure);
        boolean mayBeLimit = failure.scope() != Failure.Scope.LOST_REPLY;
        if (mayBeLimit
                && reply.isRateLimit()
                && sender.acceptedAt().plus(MIXED_WITHIN).isAfter(failure.at())) {
            return new Verdict.RateLimit(true);
        }
        Verdict shared = addToStreaks(mail, failure, sender);
        if (shared != null) {
            return shared;
        }
        if (mayBeLimit && wasHeldFor(mail, failure) && !wasRefusedBefore(mail, failure, sender.acceptedAt())) {
            return new Verdict.Provider(); // as another process found, or this one before it restarted
        }
        return mayBeLimit && reply.isDrawnBySeveral() && (earlier == 0 || reply.isTemporaryAt(failure.at()))
                ? new Verdict.RateLimit(false)
                : new Verdict.Email(earlier);
    }

    /** Adds the failure to the streaks for which it is evidence, and returns the verdict if one of them explains it. */
    private @Nullable Verdict addToStreaks(Mail mail, Failure failure, ConsecutiveFailures sender) {
        boolean mayBeSenders = !isEmailsOwn(mail, failure, sender);
        if (mayBeSenders) {
            sender.add(mail, failure);
            if (sender.noteOtherSenders(provider.acceptedAt())) {
                log.warn(
                        "Emails from {} are failing, while other senders' are accepted: {}",
                        nameOf(failure.sender()),
                        failure.reply().text());
            }
        }
        if (!sender.isOnlySenderFailing() && failure.scope() == Failure.Scope.SENDER) {
            return new Verdict.Provider();
        }
        if (!sender.isOnlySenderFailing() && !isEmailsOwn(mail, failure, provider)) {
            provider.add(mail, failure);
            if (provider.isProven()) {
                return new Verdict.Provider();
            }
        }
        return mayBeSenders && sender.isProven() ? new Verdict.Sender() : null;
    }

    /**
     * Whether the email drew this refusal before the streak's last acceptance too. That means nothing if other emails have
     * got past the reply, or if every new email draws it now.
     */
    boolean isEmailsOwn(Mail mail, Failure failure, ConsecutiveFailures streak) {
        ReplyHistory reply = replies.get(failure.signature());
        // A daily quota also comes back after acceptances, so for a limit they must be recent.
        boolean mayBeOwn = failure.scope() == Failure.Scope.MESSAGE
                || (failure.scope() == Failure.Scope.LASTING_LIMIT
                        && streak.acceptedAt().plus(MIXED_WITHIN).isAfter(failure.at()));
        return mayBeOwn
                && (reply == null || !reply.isTemporary())
                && !(streak.hitsNewEmails() && streak.includes(failure.reply().code()))
                && wasRefusedBefore(mail, failure, streak.acceptedAt());
    }

    private static boolean wasRefusedBefore(Mail mail, Failure failure, Instant time) {
        return AttemptLog.attemptsOf(mail).stream()
                .anyMatch(attempt -> !attempt.at().isAfter(time) && failure.repeats(attempt));
    }

    private static boolean wasHeldFor(Mail mail, Failure failure) {
        return mail.log().stream()
                .filter(Attempt::recordsNoAttempt)
                .anyMatch(note -> wasRefusedBefore(mail, failure, note.at()));
    }

    /** Returns the streak that explains the failures of this sender's emails, if they fail. */
    ConsecutiveFailures streakOf(@Nullable String sender) {
        ConsecutiveFailures own = senders.get(sender);
        Failure failure = own == null ? null : own.latest();
        if (own == null || failure == null) {
            return provider;
        }
        boolean isShared = isOutage() && provider.includes(failure.reply().code());
        return failure.scope() == Failure.Scope.SENDER || (own.isOnlySenderFailing() && !isShared) ? own : provider;
    }

    /** Returns the sender's own streak if it has failed during the given one, or null. */
    @Nullable
    ConsecutiveFailures ownPartOf(ConsecutiveFailures streak, @Nullable String sender) {
        ConsecutiveFailures own = senders.get(sender);
        Failure failure = own == null ? null : own.latest();
        return failure != null && !failure.at().isBefore(streak.since()) ? own : null;
    }

    /** Whether the provider's failures have lasted too long to be a rate limit or a run of filtered emails. */
    boolean isOutage() {
        Failure latest = provider.latest();
        if (latest == null || latest.scope() == Failure.Scope.LOST_REPLY) {
            return latest != null; // each further email could get stuck with the provider
        }
        if (latest.scope() == Failure.Scope.LASTING_LIMIT) {
            return latest.kind() != Failure.Kind.RATE_LIMIT;
        }
        ReplyHistory reply = replies.get(latest.signature());
        boolean isMixed = reply != null && reply.isMixedWith(provider.acceptedAt());
        return provider.isProven()
                && provider.probes().length().compareTo(isMixed ? MIXED_WITHIN : ACCEPTING_WITHIN) >= 0;
    }

    /** Whether the provider has accepted an email since this one's last attempt. */
    boolean hasAcceptedSinceLastAttempt(Mail mail) {
        List<Attempt> attempts = AttemptLog.attemptsOf(mail);
        return !attempts.isEmpty() && !attempts.getLast().at().isAfter(provider.acceptedAt());
    }

    RecipientRefusals recipients() {
        return recipients;
    }

    boolean hasFailingSenders() {
        return senders.values().stream().anyMatch(sender -> sender.latest() != null);
    }

    ConsecutiveFailures provider() {
        return provider;
    }

    /** Lets the next email of each streak probe at once. */
    void endWaits() {
        provider.probes().endWait();
        senders.values().forEach(sender -> sender.probes().endWait());
    }

    private ReplyHistory rememberReply(String signature, Instant now) {
        replies.computeIfPresent(signature, (key, reply) -> reply.isOutdated(provider.acceptedAt()) ? null : reply);
        return remember(replies, signature, () -> new ReplyHistory(now));
    }

    private static <T> T remember(SequencedMap<String, T> recent, String key, Supplier<T> create) {
        T value = recent.computeIfAbsent(key, absent -> create.get());
        recent.putLast(key, value);
        if (recent.size() > MEMORY) {
            recent.pollFirstEntry();
        }
        return value;
    }
}
