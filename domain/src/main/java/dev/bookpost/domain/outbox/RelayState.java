package dev.bookpost.domain.outbox;

/** How dispatchers find the relay, ordered by {@link #severity}. Unknown: none has been running for the last 30 seconds. */
public enum RelayState {
    UNKNOWN, REACHABLE,
    /** It refuses every mail, whoever gets it. */
    REJECTING,
    /** It takes no mail from our sender. */
    SENDER_REFUSED,
    PASSWORD_REFUSED,
    /** It does not encrypt the connection, or its certificate is not accepted. */
    NOT_ENCRYPTED,
    UNREACHABLE,
    /** It limits our rate or connections. Emails are still being sent. */
    THROTTLED,
    /** Our account has used up its quota. */
    QUOTA_EXCEEDED,
    /** Kafka cannot be reached, or denies access. */
    KAFKA_UNAVAILABLE,
    /** Some emails were encrypted with a key that this process does not have. */
    KEY_MISSING;

    /** Higher is worse. Operators see the worst state that any dispatcher reports. */
    public int severity() {
        return switch (this) {
            case UNKNOWN -> 0;
            case REACHABLE -> 1;
            case THROTTLED -> 2;
            case KEY_MISSING -> 3;
            default -> 4 + ordinal();
        };
    }

    /** Whether emails are being sent without an operator's help. */
    public boolean isUp() {
        return this == REACHABLE || this == THROTTLED;
    }
}
