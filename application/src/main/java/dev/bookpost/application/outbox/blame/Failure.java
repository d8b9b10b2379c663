package dev.bookpost.application.outbox.blame;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.blame.FailureKind.Failover;
import dev.bookpost.application.outbox.blame.FailureKind.Scope;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.health.DelayRule;
import dev.bookpost.domain.outbox.health.UnknownDomains;
import dev.bookpost.domain.outbox.replies.MailFrom;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Classifies a failed attempt from its outcome alone, without looking at other emails.
 *
 * <p>For example, the SMTP adapter reports {@code 554 Transaction failed} after the message as {@code Rejected}, which
 * gets the stage {@code MESSAGE} and the kind {@code UNKNOWN}. It reports the same reply at MAIL as
 * {@code Unreachable}, which becomes {@code UNKNOWN_AT_MAIL}: the server had seen only the sender, so the email's
 * contents cannot be the reason.
 */
@NullMarked
record Failure(SendOutcome outcome, Reply reply, Stage stage, FailureKind kind) {

    /**
     * The step at which the attempt failed, and so how much of the email the provider had seen. An API sees it all at
     * once, which is {@code MESSAGE} unless its error names the recipient.
     */
    enum Stage {
        CONNECT,
        MAIL,
        RCPT,
        MESSAGE
    }

    static Failure of(SendOutcome outcome) {
        Reply reply = requireNonNullElse(outcome.reply(), new Reply(0, ""));
        Stage stage = stageOf(outcome, reply);
        FailureKind kind = switch (outcome) {
            case Rejected rejected -> rejected.uncertain() ? FailureKind.LOST_REPLY : kindOf(rejected, stage);
            case Unreachable unreachable when ReplyStatus.refusesLogin(unreachable) -> FailureKind.LOGIN;
            case Unreachable(Reply said, RelayState why)
            when why == RelayState.PASSWORD_REFUSED && stage == Stage.MAIL -> FailureKind.LOGIN;
            case Unreachable unreachable -> stage == Stage.MAIL ? FailureKind.UNKNOWN_AT_MAIL : FailureKind.UNAVAILABLE;
            default -> FailureKind.INVALID_MESSAGE;
        };
        return new Failure(outcome, reply, stage, kind);
    }

    private static Stage stageOf(SendOutcome outcome, Reply reply) {
        if (outcome instanceof Rejected rejected && (rejected.atRecipient() || rejected.namesRecipient())) {
            return Stage.RCPT;
        }
        if (MailFrom.failedIn(reply)) {
            return Stage.MAIL;
        }
        boolean hasNoAnswer = outcome instanceof Unreachable && reply.code() < 400;
        return hasNoAnswer || ReplyStatus.endedBeforeEmail(reply) ? Stage.CONNECT : Stage.MESSAGE;
    }

    private static FailureKind kindOf(Rejected outcome, Stage stage) {
        Reply reply = outcome.reply();
        boolean blamesServer = ReplyStatus.blamesServer(reply, stage == Stage.RCPT);
        return switch (outcome.cause()) {
            case RATE_LIMIT, CONNECTION_LIMIT -> FailureKind.RATE_LIMIT;
            case QUOTA -> FailureKind.QUOTA;
            case SENDER -> FailureKind.SENDER;
            case AUTHENTICATION -> FailureKind.LOGIN;
            // The adapter also reports "451 4.3.0 Temporary lookup failure" as greylisting, but that is the server's
            // problem.
            case GREYLISTING ->
                blamesServer && !ReplyStatus.saysGreylisted(reply) ? FailureKind.SERVER_ERROR : FailureKind.GREYLISTING;
            default -> outcome.forGood() == null ? kindOfUnknown(blamesServer, stage) : kindOfFinal(outcome, stage);
        };
    }

    private static FailureKind kindOfUnknown(boolean blamesServer, Stage stage) {
        if (blamesServer) {
            return FailureKind.SERVER_ERROR;
        }
        return stage == Stage.RCPT ? FailureKind.UNKNOWN_AT_RCPT : FailureKind.UNKNOWN;
    }

    /**
     * Classifies a refusal that the adapter considers permanent, as {@code forGood} says. Only an API has permanent 4xx
     * replies, and one that names the recipient means that the address is malformed.
     */
    private static FailureKind kindOfFinal(Rejected outcome, Stage stage) {
        Reply reply = outcome.reply();
        if (ReplyStatus.saysTryLater(reply)) {
            // A 5xx that says "try again later" becomes RECIPIENT, so that retry-for retries it.
            return FailureKind.RECIPIENT;
        }
        boolean refusesRecipient = stage == Stage.RCPT && reply.code() >= 500;
        if (outcome.forGood() == Reason.NO_SUCH_ADDRESS || (refusesRecipient && ReplyStatus.isMissingMailbox(reply))) {
            return FailureKind.MISSING_MAILBOX;
        }
        return refusesRecipient && !ReplyStatus.isMalformed(reply)
                ? FailureKind.RECIPIENT
                : FailureKind.INVALID_MESSAGE;
    }

    /** Whether a reply that looked like greylisting has lasted an hour, which real greylisting does not. */
    boolean outlastsGreylisting(Duration failingFor) {
        return kind == FailureKind.GREYLISTING && failingFor.compareTo(Backoff.HOUR) >= 0;
    }

    /**
     * Reclassifies greylisting as a server error once it has lasted an hour. That does not apply at RCPT, where the
     * reply may come from the recipient's server.
     */
    Failure afterFailingFor(Duration time) {
        return stage != Stage.RCPT && outlastsGreylisting(time)
                ? new Failure(outcome, reply, stage, FailureKind.SERVER_ERROR)
                : this;
    }

    /**
     * Returns which emails wait if this failure is not the email's fault. The earlier the stage, the more emails would
     * look the same to the server: all of them when connecting, and all of one sender's at MAIL.
     *
     * <p>RCPT is the exception. A mail server may only be repeating what the recipient's server told it, so anyone who
     * owns a domain could sign up and answer "daily limit exceeded". Such a reply therefore holds only emails that have
     * received its code themselves.
     */
    Scope scope() {
        // "530 Authentication required" in mid-session, unlike a refused password, may apply to only one sender.
        Scope usual = kind == FailureKind.LOGIN && !isRefusedLogin() ? Scope.ACCOUNT : kind.scope;
        return switch (stage) {
            case CONNECT -> Scope.PROVIDER;
            case MAIL -> usual == Scope.SAME_REPLY ? Scope.SENDER : usual;
            case RCPT -> usual == Scope.EMAIL ? Scope.EMAIL : Scope.SAME_REPLY;
            case MESSAGE -> isConflict() ? Scope.EMAIL : usual;
        };
    }

    /** Whether the provider has refused the password or API key, rather than asked for a login. */
    boolean isRefusedLogin() {
        return ReplyStatus.refusesLogin(outcome);
    }

    /** Whether the code is one of SMTP's temporary ones, which start at 421. An API refuses credentials with a lower 4xx. */
    boolean isTemporarySmtpReply() {
        return reply.code() >= 421 && reply.code() < 500;
    }

    /**
     * Whether an API has answered 409, because it is still handling an earlier request with this email's idempotency
     * key. The email's fate is unknown, as after a lost reply, but the API is working.
     */
    boolean isConflict() {
        return kind == FailureKind.LOST_REPLY && reply.code() == 409;
    }

    /**
     * Returns when emails move to the fallback. A demand for a login at RCPT moves none, because it may come from the
     * recipient's server.
     */
    Failover failover() {
        return stage == Stage.RCPT && kind == FailureKind.LOGIN ? Failover.NEVER : kind.failover;
    }

    /**
     * Returns the reply for logs and status pages, which are kept after the email is erased. Addresses are removed from
     * it, unless the reply is about our own sender, whose address operators need.
     */
    String description() {
        boolean namesSender = stage == Stage.MAIL || (stage == Stage.CONNECT && state() == RelayState.SENDER_REFUSED);
        return namesSender ? reply.text() : reply.redacted();
    }

    /**
     * Returns the cause under which a waiting email is reported. These names are stored in the database, so they must
     * not change.
     */
    String cause() {
        return switch (kind) {
            case UNKNOWN_AT_MAIL -> DelayRule.SENDER;
            case UNKNOWN_AT_RCPT ->
                UnknownDomains.isReportedBy(reply) ? UnknownDomains.CAUSE : FailureKind.UNKNOWN.name();
            default -> kind.name();
        };
    }

    /** Returns what operators see if the provider is at fault. */
    RelayState state() {
        if (outcome instanceof Unreachable unreachable) {
            return unreachable.why();
        }
        return switch (kind) {
            case LOST_REPLY -> RelayState.UNREACHABLE;
            case LOGIN -> RelayState.PASSWORD_REFUSED;
            case QUOTA -> RelayState.QUOTA_EXCEEDED;
            case RATE_LIMIT -> RelayState.THROTTLED;
            case SENDER -> RelayState.SENDER_REFUSED;
            default -> RelayState.REJECTING;
        };
    }
}
