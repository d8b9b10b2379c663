package dev.bookpost.application.outbox.internal.blame;

import dev.bookpost.application.outbox.internal.payload.PayloadFields;
import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.internal.MailFrom;
import java.time.Instant;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A failed attempt that may have the same cause as others.
 *
 * @param reply without recipients' addresses
 * @param messageKey see {@link PayloadFields#messageOf}
 * @param state what operators see if the provider is at fault
 * @param at when the attempt ended, by the database's clock
 */
@NullMarked
record Failure(
        Kind kind,
        Reply reply,
        String signature,
        String messageKey,
        String sender,
        String recipientDomain,
        RelayState state,
        Instant at) {

    private static final Pattern WORD = Pattern.compile("(?<!\\S)\\p{L}+(?=[:;,.!]?(\\s|$))");
    private static final int HTTP_CONFLICT = 409;

    /** How much the provider had seen of the email, which limits whose fault it can be. */
    enum Kind {
        /** A reply that is recognised as a refusal of the sender. */
        SENDER_REFUSED,
        /** Any other failure at MAIL. */
        AT_MAIL,
        /** An unknown refusal of the message. */
        REFUSED,
        /** The provider had the whole message, and did not say whether it accepted it. */
        LOST_REPLY
    }

    /** Returns null for a success, a reply to RCPT, and a failure whose cause is known and not the sender. */
    static @Nullable Failure of(Mail mail, String sender, SendOutcome outcome, Instant at) {
        Kind kind = kindOf(outcome);
        if (kind == null) {
            return null;
        }
        Reply reply = outcome.reply();
        return new Failure(
                kind,
                new Reply(reply.code(), describe(reply)),
                signature(reply.code(), reply.text()),
                PayloadFields.messageOf(mail),
                sender,
                mail.recipientDomain(),
                stateOf(outcome),
                at);
    }

    /** Takes an outcome that has a {@link Kind}. */
    static RelayState stateOf(SendOutcome outcome) {
        return switch (outcome) {
            case Unreachable atMail -> atMail.why();
            case Rejected lost when lost.uncertain() -> RelayState.UNREACHABLE;
            case Rejected refused when refused.cause() == RejectionCause.SENDER -> RelayState.SENDER_REFUSED;
            default -> RelayState.REJECTING;
        };
    }

    static @Nullable Kind kindOf(SendOutcome outcome) {
        return switch (outcome) {
            case Unreachable(Reply reply, RelayState why)
            when MailFrom.failedIn(reply) && (why == RelayState.UNREACHABLE || why == RelayState.SENDER_REFUSED) ->
                Kind.AT_MAIL;
            // A conflict is uncertain too, but shows that the provider works and has a request with the email's key.
            case Rejected lost when lost.uncertain() -> lost.reply().code() == HTTP_CONFLICT ? null : Kind.LOST_REPLY;
            case Rejected refused when !isAboutRecipient(refused) -> kindOf(refused.cause(), refused.forGood() != null);
            default -> null;
        };
    }

    private static @Nullable Kind kindOf(RejectionCause cause, boolean isFinal) {
        return switch (cause) {
            case SENDER -> Kind.SENDER_REFUSED;
            case OTHER, GREYLISTING -> isFinal ? null : Kind.REFUSED;
            default -> null;
        };
    }

    static boolean isAboutRecipient(Rejected rejected) {
        return rejected.atRecipient() || rejected.namesRecipient();
    }

    /**
     * Whether its sender's untried emails should be given the benefit of the doubt. They should if the provider refused a
     * message, because a filter does that too. They should not if it saw only the sender, or if trying is slow or costly.
     */
    boolean mayBeAboutMessage() {
        return kind != Kind.LOST_REPLY && reply.code() != 0 && !MailFrom.failedIn(reply);
    }

    /** Returns the text for places that outlive the email. Operators need our sender's address, but no recipient's. */
    static String describe(Reply reply) {
        return MailFrom.failedIn(reply) ? reply.text() : reply.withoutAddresses();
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

    /** Returns the email's attempts since its last requeue. The operator may have changed something before that. */
    static List<Attempt> attemptsOf(Mail mail) {
        return mail.log().stream()
                .filter(attempt -> attempt.at() != null && !attempt.at().isBefore(mail.dueAt()))
                .filter(attempt -> !attempt.recordsNoAttempt())
                .toList();
    }

    boolean repeats(Attempt attempt) {
        return attempt.code() == reply.code()
                && signature(attempt.code(), attempt.text()).equals(signature);
    }
}
