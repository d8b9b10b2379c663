package dev.bookpost.domain.outbox.bounces;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the common status codes of bounces mean (RFC 3463, 7372 and 7505). The first match applies. */
@NullMarked
public enum BounceCause {
    /** Microsoft answers 5.4.1 or 5.1.10 for a recipient that is not in its directory. */
    NO_SUCH_ADDRESS("5.1.1", "[45]\\.1\\.([136]|10)|5\\.4\\.1", "no such address", true),
    NO_SUCH_DOMAIN("5.1.2", "[45]\\.(1\\.2|4\\.4)", "no mail server for the domain", true),
    UNAVAILABLE_MAILBOX("5.2.1", "[45]\\.2\\.1", "mailbox unavailable", true),
    FULL_MAILBOX("5.2.2", "[45]\\.2\\.2", "mailbox full", true),
    SENDER("5.1.7", "[45]\\.1\\.[78]", "sender address rejected", false),
    TOO_LARGE("5.3.4", "[45]\\.(2\\.3|3\\.4)", "message too large", false),
    UNREACHABLE("4.4.7", "[45]\\.4\\.[127]", "could not be delivered in time", true),
    /** Gmail uses 5.4.5 for its daily limit. The others are Microsoft's, for a mailbox and for a whole organisation. */
    SENDING_LIMIT("5.4.5", "5\\.(4\\.5|1\\.90|7\\.23[236])", "sending limit reached", false),
    /** Gmail uses 4.7.23 while it only delays such emails. */
    REVERSE_DNS("5.7.25", "[45]\\.7\\.25|4\\.7\\.23", "no reverse DNS for the sending server", false),
    /** Gmail uses 27 to 40 for SPF, DKIM, alignment and DMARC, and Microsoft the last two. */
    AUTHENTICATION("5.7.26", "[45]\\.7\\.(2[0-7]|3[0-2]|40|509|515)", "sender authentication failed", false),
    /** Gmail uses 29, and RFC 5248 has 10. */
    NO_TLS("5.7.29", "[45]\\.7\\.(10|29)", "sent without TLS", false),
    /** Microsoft 365 stops a tenant's outgoing emails with these. */
    OWN_TENANT("5.7.705", "5\\.7\\.7([0-4]\\d|50)", "blocked by your Microsoft 365 organisation", false),
    ADDRESS(null, "[45]\\.1\\.\\d+", "address rejected", false),
    MAILBOX(null, "[45]\\.2\\.\\d+", "mailbox error", false),
    MAIL_SYSTEM(null, "[45]\\.3\\.\\d+", "mail system error", false),
    ROUTING(null, "[45]\\.4\\.\\d+", "routing error", false),
    PROTOCOL(null, "[45]\\.5\\.\\d+", "protocol error", false),
    CONTENT(null, "[45]\\.6\\.\\d+", "content rejected", false),
    POLICY(null, "[45]\\.7\\.\\d+", "rejected as spam or by policy", false);

    /** One incident has thousands of bounces with the same few statuses. Other servers choose them, so the size is limited. */
    private static final Map<String, Optional<BounceCause>> BY_STATUS = new ConcurrentHashMap<>();

    private static final int MOST_REMEMBERED = 1_000;

    /** Null for a whole class of statuses, which need different fixes. */
    private final @Nullable String usualStatus;

    private final Pattern statuses;
    private final String text;
    private final boolean concernsMailbox;

    BounceCause(@Nullable String usualStatus, String pattern, String text, boolean concernsMailbox) {
        this.usualStatus = usualStatus;
        statuses = Pattern.compile(pattern);
        this.text = text;
        this.concernsMailbox = concernsMailbox;
    }

    /** Returns the status that stands for all with the same cause. For example, a broken SPF record gets 5.7.23, 5.7.26 or 5.7.515. */
    public static String usualStatusFor(String status) {
        return of(status).map(cause -> cause.usualStatus).orElse(status);
    }

    boolean hasUsualStatus() {
        return usualStatus != null;
    }

    /**
     * Whether a soft bounce's words cannot say more than its status. Any lasting refusal can end as a timeout, and some servers answer
     * 5.1.1 whatever their reason is.
     */
    boolean isConclusive() {
        return usualStatus != null && this != UNREACHABLE && this != NO_SUCH_ADDRESS;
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
        return BY_STATUS.size() < MOST_REMEMBERED ? BY_STATUS.computeIfAbsent(status, BounceCause::find) : find(status);
    }

    private static Optional<BounceCause> find(String status) {
        return Stream.of(values())
                .filter(cause -> cause.statuses.matcher(status).matches())
                .findFirst();
    }
}
