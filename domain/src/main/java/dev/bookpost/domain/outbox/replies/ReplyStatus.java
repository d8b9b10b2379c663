package dev.bookpost.domain.outbox.replies;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Attempt;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Reads what a provider's reply says. For the codes and statuses of SMTP, see RFC 5321 and RFC 3463.
 *
 * <p>The statuses 5.1.1, 5.1.2, 5.1.6 and 5.1.10 mean that the address does not exist. The statuses 5.1.3, 5.2.3, 5.3.4
 * and 5.6.x mean that the address or message is invalid, and so does a 552 about the size. A server blames itself with
 * a 421, a 451 without a status, 4.3.x or 4.5.x. The status 4.4.x does so too, except at RCPT.
 */
@NullMarked
public final class ReplyStatus {

    private static final Pattern INVALID_MESSAGE = Pattern.compile(
            "(?is)552\\b.*(too (large|big|long)|\\bsize\\b|message length)|5\\d\\d[ -]5\\.(2\\.3|3\\.4|6\\.\\d+)\\b");

    private static final Pattern UNKNOWN_RECIPIENT = Pattern.compile(
            "(?i)(unknown|no such|invalid) (user|recipient|mailbox)|(user|recipient|mailbox) (unknown|unavailable|not found)");

    private static final Pattern NO_SUCH_ADDRESS = Pattern.compile("5\\d\\d[ -]5\\.1\\.(1|2|6|10)\\b");

    /** An SMTP line starts with its code, unlike the text for an HTTP status such as 451. See also {@link MailFrom}. */
    private static final Pattern SMTP_LINE =
            Pattern.compile("(?:MAIL FROM \\S+: )?\\d{3}\\b(?:[ -]([45]\\.\\d+\\.\\d+)\\b)?");

    private static final Pattern TRY_LATER = Pattern.compile(
            "(?i)\\b(try|retry|resend|come back)\\b.{0,40}\\b(later|tomorrow|(in|after) (\\d+|an?|a few|some) ?"
                    + "(sec|min|hour|day|while|time))");

    /** How the adapters begin the text of a failure that came before the email. */
    private static final Pattern CONNECTING = Pattern.compile("Cannot (connect|encrypt|sign in) |EHLO: ");

    /** How the adapters begin the text of any failure that came before the end of the message. */
    private static final Pattern BEFORE_END = Pattern.compile("Cannot |EHLO:|MAIL FROM |RCPT:|DATA:");

    private static final Pattern WORD = Pattern.compile("(?<!\\S)\\p{L}+(?=[:;,.!]?(\\s|$))");

    private ReplyStatus() {}

    /**
     * Returns what stays the same when a server repeats a reply with another id, time or address in it: the code, the status, the first
     * two words, and the account's problem, if it names one. Amazon SES, for example, begins with "554 Message rejected" both for a
     * suspended account and for a virus.
     */
    public static String signature(Reply reply) {
        String code = String.valueOf(reply.code());
        String words = WORD.matcher(reply.text().substring(reply.text().indexOf(code) + 1))
                .results()
                .map(MatchResult::group)
                .limit(2)
                .collect(Collectors.joining(" "));
        String problem = AccountProblem.in(reply.text()).map(Enum::name).orElse("");
        return String.join(" ", code, of(reply), words, problem);
    }

    /** Whether the attempt failed while connecting or logging in, before the server knew anything of the email. */
    public static boolean endedBeforeEmail(Reply reply) {
        return CONNECTING.matcher(reply.text()).lookingAt();
    }

    /**
     * Whether the provider has refused a login or an API key, even temporarily. A demand for a login at MAIL is not that. Nor is
     * AWS's AccessDenied: it has accepted the credentials, and may allow other senders.
     */
    public static boolean refusesLogin(SendOutcome outcome) {
        return switch (outcome) {
            case SendOutcome.Unreachable(Reply reply, RelayState why)
            when why == RelayState.PASSWORD_REFUSED ->
                !MailFrom.failedIn(reply) && !reply.text().contains("AccessDenied");
            case SendOutcome.Unreachable failure -> answersAuth(failure.reply());
            case SendOutcome.Rejected failure ->
                answersAuth(failure.reply()) && failure.cause() != RejectionCause.CONNECTION_LIMIT;
            default -> false;
        };
    }

    private static boolean answersAuth(Reply reply) {
        return reply.code() >= 400 && reply.text().startsWith("Cannot sign in ");
    }

    /** Whether a logged attempt ended in silence after the message, or in an HTTP timeout or server error. */
    public static boolean isLostReply(Attempt attempt) {
        int code = attempt.code(); // SMTP refuses an email with 550 and up
        return (code == 0 || code == 408 || (code >= 500 && code < 550))
                && !BEFORE_END.matcher(attempt.text()).lookingAt();
    }

    /** Whether the reply asks for another try, as in "Try again later" or "Please retry in 10 minutes". */
    public static boolean saysTryLater(Reply reply) {
        return TRY_LATER.matcher(reply.withoutAddresses()).find();
    }

    public static boolean saysGreylisted(Reply reply) {
        return reply.text().matches("(?i).*gr[ae]y-?list.*");
    }

    /** Whether its words say that the mailbox does not exist. A status of 5.2.x or 5.7.x outweighs them. */
    public static boolean isMissingMailbox(Reply reply) {
        return saysUnknownRecipient(reply) && !of(reply).matches("5\\.[27]\\..*");
    }

    /** Whether the message or the recipient's address is invalid. */
    public static boolean isMalformed(Reply reply) {
        return isInvalidMessage(reply) || of(reply).equals("5.1.3");
    }

    /** Whether the message is too large, or its content is invalid. A bare 552 can also be about our account. */
    public static boolean isInvalidMessage(Reply reply) {
        return INVALID_MESSAGE.matcher(reply.text()).lookingAt();
    }

    /** Whether the reply has a wording such as "user unknown". Some servers send no enhanced status. */
    public static boolean saysUnknownRecipient(Reply reply) {
        return UNKNOWN_RECIPIENT.matcher(reply.withoutAddresses()).find();
    }

    /** Whether the status says that the mailbox or domain does not exist. A full or disabled mailbox may recover. */
    public static boolean isNoSuchAddress(Reply reply) {
        return NO_SUCH_ADDRESS.matcher(reply.text()).lookingAt();
    }

    /** Returns the enhanced status, such as {@code 4.3.0}, or an empty string. */
    public static String of(Reply reply) {
        Matcher line = SMTP_LINE.matcher(reply.text());
        return line.lookingAt() ? requireNonNullElse(line.group(1), "") : "";
    }

    /** Whether the server says that it has a temporary problem itself. At RCPT, the recipient's domain can cause a 4.4.x. */
    public static boolean blamesServer(Reply reply, boolean atRecipient) {
        if (!SMTP_LINE.matcher(reply.text()).lookingAt() || RelayDenial.matches(reply)) {
            return false;
        }
        String status = of(reply);
        if (status.startsWith("4.4.")) {
            return !atRecipient;
        }
        return reply.code() == 421
                || (reply.code() == 451 && status.isEmpty())
                || status.startsWith("4.3.")
                || status.startsWith("4.5.");
    }
}
