package dev.bookpost.domain.outbox.internal.replies;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What the common status codes of bounces mean (RFC 3463, 7372 and 7505). The first match applies. */
@NullMarked
public enum BounceCause {
    /** Microsoft answers 5.4.1 for a recipient that is not in its directory. */
    NO_SUCH_ADDRESS("[45]\\.1\\.[136]|5\\.4\\.1", "no such address", true),
    NO_SUCH_DOMAIN("[45]\\.(1\\.(2|10)|4\\.4)", "no mail server for the domain", true),
    UNAVAILABLE_MAILBOX("[45]\\.2\\.1", "mailbox unavailable", true),
    FULL_MAILBOX("[45]\\.2\\.2", "mailbox full", true),
    SENDER("[45]\\.1\\.[78]", "sender address rejected", false),
    TOO_LARGE("[45]\\.(2\\.3|3\\.4)", "message too large", false),
    UNREACHABLE("[45]\\.4\\.[127]", "could not be delivered in time", true),
    /** Gmail uses this status for its daily limit. */
    SENDING_LIMIT("5\\.4\\.5", "sending limit reached", false),
    /** Gmail uses 27 to 40 for SPF, DKIM, alignment and DMARC, and Microsoft the last two. */
    AUTHENTICATION("[45]\\.7\\.(2[0-7]|3[0-2]|40|509|515)", "sender authentication failed", false),
    ADDRESS("[45]\\.1\\.\\d+", "address rejected", false),
    MAILBOX("[45]\\.2\\.\\d+", "mailbox error", false),
    MAIL_SYSTEM("[45]\\.3\\.\\d+", "mail system error", false),
    ROUTING("[45]\\.4\\.\\d+", "routing error", false),
    PROTOCOL("[45]\\.5\\.\\d+", "protocol error", false),
    CONTENT("[45]\\.6\\.\\d+", "content rejected", false),
    POLICY("[45]\\.7\\.\\d+", "rejected as spam or by policy", false);

    private final Pattern statuses;
    private final String text;
    private final boolean concernsMailbox;

    BounceCause(String pattern, String text, boolean concernsMailbox) {
        statuses = Pattern.compile(pattern);
        this.text = text;
        this.concernsMailbox = concernsMailbox;
    }

    /** Returns the status followed by its meaning, if that is known, as in "5.2.2 mailbox full". */
    public static String describe(String status) {
        return of(status).map(cause -> status + " " + cause.text).orElse(status);
    }

    /** A bounce that gives no cause is taken to be about its mailbox. If the cause is the sender, such bounces soon are widespread. */
    public static boolean isMailboxProblem(String status) {
        return status.isEmpty()
                || status.endsWith(".0.0")
                || of(status).filter(cause -> cause.concernsMailbox).isPresent();
    }

    /** Returns nothing for a status that names no cause, such as 5.0.0. */
    public static Optional<BounceCause> of(String status) {
        return Stream.of(values())
                .filter(cause -> cause.statuses.matcher(status).matches())
                .findFirst();
    }
}
