package dev.bookpost.domain.outbox.internal.replies;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** What the common status codes of bounces mean (RFC 3463, 7372 and 7505). The first match applies. */
@NullMarked
public enum BounceCause {
    NO_SUCH_ADDRESS("1\\.[136]", "no such address", true),
    NO_SUCH_DOMAIN("1\\.(2|10)|4\\.4", "no mail server for the domain", true),
    UNAVAILABLE_MAILBOX("2\\.1", "mailbox unavailable", true),
    FULL_MAILBOX("2\\.2", "mailbox full", true),
    SENDER("1\\.[78]", "sender address rejected", false),
    TOO_LARGE("2\\.3|3\\.4", "message too large", false),
    UNREACHABLE("4\\.[127]", "could not be delivered in time", true),
    AUTHENTICATION("7\\.2[0-6]", "sender authentication failed", false),
    POLICY("7\\.\\d+", "rejected by policy", false);

    private final Pattern statuses;
    private final String text;
    private final boolean concernsMailbox;

    BounceCause(String subjectAndDetail, String text, boolean concernsMailbox) {
        statuses = Pattern.compile("[45]\\.(" + subjectAndDetail + ")");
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

    private static Optional<BounceCause> of(String status) {
        return Stream.of(values())
                .filter(cause -> cause.statuses.matcher(status).matches())
                .findFirst();
    }
}
