package dev.bookpost.domain.outbox.internal;

import dev.bookpost.domain.outbox.Reply;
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
}
