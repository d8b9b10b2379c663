package dev.bookpost.domain.outbox.internal;

import static java.util.Objects.requireNonNullElse;

import dev.bookpost.domain.outbox.Reply;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads what a mail server's reply says about the message or its recipient (RFC 5321 and RFC 3463). */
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

    private ReplyStatus() {}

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
