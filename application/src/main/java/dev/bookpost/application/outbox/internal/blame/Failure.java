package dev.bookpost.application.outbox.internal.blame;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.application.outbox.internal.payload.PayloadFields;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.internal.DelayRule;
import dev.bookpost.domain.outbox.internal.MailFrom;
import dev.bookpost.domain.outbox.internal.ReplyStatus;
import java.time.Instant;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A failed attempt, classified once into a stage, a kind and a scope.
 *
 * @param reply without recipients' addresses
 * @param messageKey see {@link PayloadFields#messageOf}
 * @param at when the attempt ended, by the database's clock
 */
@NullMarked
record Failure(
        SendOutcome outcome,
        Stage stage,
        Kind kind,
        Scope scope,
        Reply reply,
        String signature,
        String messageKey,
        String sender,
        String recipientDomain,
        Instant at) {
    private static final Pattern WORD = Pattern.compile("(?<!\\S)\\p{L}+(?=[:;,.!]?(\\s|$))");
    /** How the adapters begin the text of a failure that came before the email. */
    private static final Pattern CONNECTING = Pattern.compile("Cannot (connect|encrypt|sign in) |EHLO: ");

    private static final int HTTP_CONFLICT = 409;

    /** How much of the email the provider had seen. An API sees all of it at once. */
    enum Stage {
        CONNECT,
        MAIL,
        RCPT,
        MESSAGE
    }

    /** What the reply says.  */
    enum Kind {
        /** No connection, or an API that is down. */
        UNAVAILABLE,
        LOGIN,
        QUOTA,
        RATE_LIMIT,
        SENDER,
        GREYLISTING,
        /** See {@link ReplyStatus#blamesServer}. */
        SERVER_ERROR,
        UNKNOWN,
        /** A 5xx about a recipient who may exist, such as a full mailbox. */
        RECIPIENT,
        MISSING_MAILBOX,
        INVALID_MESSAGE,
        /** The provider had the whole message, and did not say whether it accepted it. */
        LOST_REPLY,
        MISSING_KEY
    }

    /** Which other emails the failure may keep waiting. */
    enum Scope {
        /** None. */
        EMAIL,
        /** All of them, through a pause or a slower pace. */
        ACCOUNT,
        /** Its sender's. It began as {@link #ACCOUNT}, but has lasted so long that other parties get to try. */
        LASTING_LIMIT,
        /** Its sender's, which never take the fallback. */
        SENDER,
        /** Its sender's. The server has seen nothing else, and may be failing for every sender. */
        ENVELOPE,
        /** Those that were refused too, once several messages have been. */
        MESSAGE,
        /** Its sender's, once several messages have lost their reply. */
        LOST_REPLY
    }

    /** Returns null unless the outcome is a failure. */
    static @Nullable Failure of(FailurePolicy.Attempted attempt, UnaryOperator<Mail> decrypt) {
        SendOutcome outcome = attempt.outcome();
        if (!(outcome instanceof Rejected
                || outcome instanceof Unreachable
                || outcome instanceof SendOutcome.Unsendable)) {
            return null;
        }
        Reply reply = requireNonNullElse(outcome.reply(), new Reply(0, ""));
        Stage stage = stageOf(outcome, reply);
        Kind kind = switch (outcome) {
            case Rejected rejected -> kindOf(rejected, stage);
            case Unreachable unreachable -> kindOf(unreachable, stage);
            default -> Kind.INVALID_MESSAGE;
        };
        Scope scope = scopeOf(stage, kind, reply);
        Mail mail = attempt.mail();
        String messageKey = scope == Scope.EMAIL || scope == Scope.ACCOUNT
                ? mail.id().toString()
                : PayloadFields.messageOf(decrypt.apply(mail));
        return new Failure(
                outcome,
                stage,
                kind,
                scope,
                new Reply(reply.code(), describe(reply)),
                signature(reply.code(), reply.text()),
                messageKey,
                attempt.sender(),
                mail.recipientDomain(),
                attempt.endedAt());
    }

    private static Stage stageOf(SendOutcome outcome, Reply reply) {
        if (outcome instanceof Rejected rejected && (rejected.atRecipient() || rejected.namesRecipient())) {
            return Stage.RCPT;
        }
        if (MailFrom.failedIn(reply)) {
            return Stage.MAIL;
        }
        boolean hasNoAnswer = outcome instanceof Unreachable && reply.code() < 400;
        return hasNoAnswer || CONNECTING.matcher(reply.text()).lookingAt() ? Stage.CONNECT : Stage.MESSAGE;
    }

    private static Kind kindOf(Unreachable outcome, Stage stage) {
        if (stage == Stage.MAIL
                && (outcome.why() == RelayState.UNREACHABLE || outcome.why() == RelayState.SENDER_REFUSED)) {
            return ReplyStatus.blamesServer(outcome.reply(), false) ? Kind.SERVER_ERROR : Kind.UNKNOWN;
        }
        return outcome.why() == RelayState.PASSWORD_REFUSED ? Kind.LOGIN : Kind.UNAVAILABLE;
    }

    private static Kind kindOf(Rejected outcome, Stage stage) {
        if (outcome.uncertain()) {
            return Kind.LOST_REPLY;
        }
        return switch (outcome.cause()) {
            case RATE_LIMIT, CONNECTION_LIMIT -> Kind.RATE_LIMIT;
            case QUOTA -> Kind.QUOTA;
            case SENDER -> Kind.SENDER;
            case AUTHENTICATION -> Kind.LOGIN;
            case GREYLISTING -> Kind.GREYLISTING;
            case MISSING_KEY -> Kind.MISSING_KEY;
            case OTHER -> {
                if (outcome.forGood() != null) {
                    yield kindOfFinal(outcome, stage);
                }
                yield ReplyStatus.blamesServer(outcome.reply(), stage == Stage.RCPT) ? Kind.SERVER_ERROR : Kind.UNKNOWN;
            }
        };
    }

    /** A status of 5.2.x or 5.7.x outweighs words like "mailbox unavailable". An API's 4xx and 5.1.3 mean a malformed address. */
    private static Kind kindOfFinal(Rejected outcome, Stage stage) {
        Reply reply = outcome.reply();
        String status = ReplyStatus.of(reply);
        if (outcome.forGood() == Reason.NO_SUCH_ADDRESS
                || (stage == Stage.RCPT
                        && reply.code() >= 500
                        && ReplyStatus.saysUnknownRecipient(reply)
                        && !status.matches("5\\.[27]\\..*"))) {
            return Kind.MISSING_MAILBOX;
        }
        return stage != Stage.RCPT
                        || reply.code() < 500
                        || ReplyStatus.isInvalidMessage(reply)
                        || status.equals("5.1.3")
                ? Kind.INVALID_MESSAGE
                : Kind.RECIPIENT;
    }

    private static Scope scopeOf(Stage stage, Kind kind, Reply reply) {
        if (stage == Stage.RCPT && kind != Kind.LOST_REPLY) {
            return Scope.EMAIL; // a stranger's domain can dictate that reply
        }
        return switch (kind) {
            case UNAVAILABLE, LOGIN, QUOTA, RATE_LIMIT -> Scope.ACCOUNT;
            case SENDER -> Scope.SENDER;
            case GREYLISTING, SERVER_ERROR, UNKNOWN -> stage == Stage.MAIL ? Scope.ENVELOPE : Scope.MESSAGE;
            // A conflict shows that the provider works, and has a request with the email's key.
            case LOST_REPLY -> reply.code() == HTTP_CONFLICT ? Scope.EMAIL : Scope.LOST_REPLY;
            case RECIPIENT, MISSING_MAILBOX, INVALID_MESSAGE, MISSING_KEY -> Scope.EMAIL;
        };
    }

    Failure asLastingLimit() {
        return new Failure(
                outcome, stage, kind, Scope.LASTING_LIMIT, reply, signature, messageKey, sender, recipientDomain, at);
    }

    /** Whether it can start or continue a hold. */
    boolean canHold() {
        return scope != Scope.EMAIL && scope != Scope.ACCOUNT;
    }

    /** Whether the connection broke or timed out, which makes each further try slow. */
    boolean isSilence() {
        return reply.code() == 0;
    }

    /** Whether the server blames itself. Its own lookup failures do, although they are recognised like greylisting. */
    boolean blamesServer() {
        return kind == Kind.SERVER_ERROR
                || (kind == Kind.GREYLISTING && ReplyStatus.blamesServer(reply, stage == Stage.RCPT));
    }

    /** Whether untried emails deserve their try, because a filter could have caused this and trying costs nothing. */
    boolean mayBeAboutMessage() {
        return stage == Stage.MESSAGE && (scope == Scope.MESSAGE || scope == Scope.SENDER);
    }

    /** Returns the cause under which a waiting email is reported. Real greylisting ends within an hour, and is not reported. */
    String causeFor(Mail mail, boolean isOnlySenderFailing) {
        if (kind == Kind.GREYLISTING) {
            boolean isOwnProblem = blamesServer() && !reply.text().matches("(?i).*gr[ae]y-?list.*");
            return isOwnProblem || Retries.failingFor(mail).toHours() > 0
                    ? Kind.SERVER_ERROR.name()
                    : DelayRule.GREYLISTING;
        }
        return isOnlySenderFailing || scope == Scope.ENVELOPE ? DelayRule.SENDER : kind.name();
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

    /** Returns the text for places that outlive the email. Operators need our sender's address, but no recipient's. */
    static String describe(Reply reply) {
        return MailFrom.failedIn(reply) ? reply.text() : reply.redacted();
    }

    /** Returns the code and the first two words after it. The rest of a reply often holds an id, a time or an address. */
    static String signature(int code, @Nullable String text) {
        String reply = String.valueOf(text);
        return WORD.matcher(reply.substring(reply.indexOf(String.valueOf(code)) + 1))
                .results()
                .map(MatchResult::group)
                .limit(2)
                .collect(Collectors.joining(" ", code + " ", ""));
    }

    boolean repeats(Attempt attempt) {
        return attempt.code() == reply.code()
                && signature(attempt.code(), attempt.text()).equals(signature);
    }
}
