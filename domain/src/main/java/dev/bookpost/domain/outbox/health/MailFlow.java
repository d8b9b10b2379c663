package dev.bookpost.domain.outbox.health;

/** Whether mails leave, and if not, why. */
public enum MailFlow {
    FLOWING, PAUSED, NO_DISPATCHER, UNREACHABLE, NOT_ENCRYPTED, PASSWORD_REFUSED, SENDER_REFUSED, REJECTING,
    /** Mails are published, and no consumer takes them. */
    KAFKA_BEHIND,
    /** Mails are due for long although others are being sent. */
    RELAY_SLOW,
    /** Mails are due for long, and nobody takes them. */
    DATABASE_BEHIND,
    /** Emails are due for long, and all of those wait for an origin that is not running. */
    OTHER_ORIGIN,
    THROTTLED, QUOTA_EXCEEDED, KAFKA_UNAVAILABLE, KEY_MISSING;

    public static final int LONG_SECONDS = 60;

    public static MailFlow of(Overview now) {
        return now.stats().paused() ? PAUSED : switch (now.stats().relay().state()) {
            case UNKNOWN -> NO_DISPATCHER;
            case UNREACHABLE, NOT_ENCRYPTED, PASSWORD_REFUSED, SENDER_REFUSED, REJECTING, QUOTA_EXCEEDED,
                    KAFKA_UNAVAILABLE, KEY_MISSING ->
                valueOf(now.stats().relay().state().name());
            case THROTTLED -> now.waiting() > 0 ? THROTTLED : FLOWING;
            case REACHABLE -> now.publishedForSeconds() > LONG_SECONDS ? KAFKA_BEHIND
                    : now.lateSeconds() <= LONG_SECONDS ? FLOWING
                    : now.stats().sending() > 0 ? RELAY_SLOW : DATABASE_BEHIND;
        };
    }
}
