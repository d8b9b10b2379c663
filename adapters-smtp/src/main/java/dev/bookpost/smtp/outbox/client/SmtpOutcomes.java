package dev.bookpost.smtp.outbox.client;

import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.Reason;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendOutcome.Delivered;
import dev.bookpost.domain.outbox.SendOutcome.Rejected;
import dev.bookpost.domain.outbox.SendOutcome.Unreachable;
import dev.bookpost.domain.outbox.replies.AccountProblem;
import dev.bookpost.domain.outbox.replies.MailFrom;
import dev.bookpost.domain.outbox.replies.RelayDenial;
import dev.bookpost.domain.outbox.replies.ReplyStatus;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Turns the end of an SMTP dialogue into a {@link SendOutcome}. It does no I/O. */
@NullMarked
final class SmtpOutcomes {

    /** The steps of a dialogue, in order. {@code DOT} is the end of the message. */
    enum Stage {
        CONNECT,
        EHLO,
        STARTTLS,
        AUTH,
        MAIL,
        RCPT,
        DATA,
        DOT
    }

    /**
     * How a dialogue ended.
     *
     * @param code of the last reply at that stage; zero or less if there was none
     * @param text the server's acceptance or refusal, or else what went wrong
     * @param lacksEncryption whether TLS is required and could not be set up
     */
    record Ending(Stage stage, int code, String text, boolean lacksEncryption) {}

    static final String CLOSED = "the mail server closed the connection";

    /** Statuses about the recipient's address, mailbox or domain (RFC 3463). x.1.7 and x.1.8 are about the sender. */
    private static final Pattern NAMES_RECIPIENT = Pattern.compile("\\d{3}[ -][45]\\.(1\\.(?![78]\\b)|2\\.|4\\.)");

    private SmtpOutcomes() {}

    static SendOutcome of(Ending ending, Relay relay, EmailAddress sender, EmailAddress recipient) {
        Stage stage = ending.stage();
        Reply reply = new Reply(ending.code(), ending.text());
        if (stage == Stage.DOT && reply.code() / 100 == 2) {
            return new Delivered(
                    reply, relay.user() == null && recipient.domain().equals(sender.domain()));
        }
        boolean isRefusal = reply.code() >= 400;
        Reply explained = new Reply(isRefusal ? reply.code() : 0, explain(ending, relay, sender));
        RejectionCause cause = isRefusal
                ? AccountProblem.in(explained.text())
                        .map(AccountProblem::cause)
                        .orElseGet(() -> SmtpReplies.classify(reply, sender, recipient))
                : RejectionCause.OTHER;
        if (stage.compareTo(Stage.RCPT) < 0) {
            return beforeRecipient(ending, cause, explained);
        }
        return isRefusal
                ? refusal(reply, cause, stage == Stage.RCPT)
                : new Rejected(explained, null, false, stage == Stage.DOT, cause, stage == Stage.RCPT);
    }

    private static SendOutcome beforeRecipient(Ending ending, RejectionCause cause, Reply reply) {
        return switch (cause) {
            case RATE_LIMIT, CONNECTION_LIMIT, QUOTA -> Rejected.because(cause, reply);
            case AUTHENTICATION ->
                new Unreachable(
                        reply,
                        ending.text().contains("STARTTLS") ? RelayState.NOT_ENCRYPTED : RelayState.PASSWORD_REFUSED);
            case SENDER ->
                ending.stage() == Stage.MAIL
                        ? Rejected.because(cause, reply)
                        : new Unreachable(reply, RelayState.SENDER_REFUSED);
            default -> new Unreachable(reply, serverState(ending));
        };
    }

    private static Rejected refusal(Reply reply, RejectionCause cause, boolean atRecipient) {
        if (RelayDenial.matches(reply)) { // some servers give it the status of a missing mailbox
            return new Rejected(reply, null, false, false, cause, atRecipient);
        }
        boolean namesRecipient =
                atRecipient && NAMES_RECIPIENT.matcher(reply.text()).lookingAt();
        Reason forGood = null;
        if (atRecipient && ReplyStatus.isNoSuchAddress(reply)) {
            forGood = Reason.NO_SUCH_ADDRESS;
        } else if (reply.code() >= 500 && (namesRecipient || SmtpReplies.isFinal(reply, atRecipient))) {
            forGood = Reason.REFUSED;
        }
        return new Rejected(reply, forGood, namesRecipient, false, cause, atRecipient);
    }

    private static RelayState serverState(Ending ending) {
        if (ending.lacksEncryption()) {
            return RelayState.NOT_ENCRYPTED;
        }
        boolean isPermanent = ending.code() >= 500;
        return switch (ending.stage()) {
            case STARTTLS -> RelayState.NOT_ENCRYPTED;
            case AUTH -> isPermanent ? RelayState.PASSWORD_REFUSED : RelayState.UNREACHABLE;
            case MAIL -> isPermanent ? RelayState.SENDER_REFUSED : RelayState.UNREACHABLE;
            // The dialogue ends after a successful EHLO if the server offers no way to sign in.
            case EHLO -> ending.code() / 100 == 2 ? RelayState.PASSWORD_REFUSED : RelayState.UNREACHABLE;
            default -> RelayState.UNREACHABLE;
        };
    }

    private static String explain(Ending ending, Relay relay, EmailAddress sender) {
        String why = ending.text();
        return switch (ending.stage()) {
            case CONNECT -> "Cannot connect to " + relay + ": " + why;
            case STARTTLS -> "Cannot encrypt the connection to " + relay + ": " + why;
            case AUTH -> "Cannot sign in to " + relay + ": " + relay.withoutPassword(why);
            case MAIL -> MailFrom.describe(sender, why);
            default -> ending.stage() + ": " + why;
        };
    }
}
