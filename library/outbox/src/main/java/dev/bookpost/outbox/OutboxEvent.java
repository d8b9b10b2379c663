package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.Reason;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells an {@link OutboxListener} what happened to an email. One email can have several events, such as {@code SENT}
 * and then {@code BOUNCED}. In a Spring application, each is also published as an application event.
 *
 * @param type what happened
 * @param id the email's id. {@link MailOutbox#status} takes it
 * @param kind the email's {@link OutgoingEmail#kind}
 * @param recipient the one address that this email is for, in lower case
 * @param reason why the email is dead or was discarded; otherwise null
 * @param reference the text that was given to {@link OutgoingEmail#reference}, or null
 * @param explanation the bounce's own words or, for other types, the server's last reply. It is null if there is none. A stranger wrote
 *     it, and it can contain addresses
 */
@NullMarked
public record OutboxEvent(
        Type type,
        UUID id,
        String kind,
        String recipient,
        @Nullable Reason reason,
        @Nullable String reference,
        @Nullable String explanation) {

    /** What happened to the email. */
    public enum Type {
        /** The mail server or provider accepted it. That does not prove that it will arrive. */
        SENT,
        /** It failed, and will not be retried unless it is {@linkplain MailOutbox#requeue requeued}. */
        DEAD,
        /**
         * It was dropped, because its address is suppressed, or by {@link JdbcMailOutbox#discard} or this process's
         * {@link OutboxConsole}. There is no event when the retention period ends a dead email.
         */
        DISCARDED,
        /** It was dropped, because it had not been sent by its {@link OutgoingEmail#expiresAt}. */
        EXPIRED,
        /** It was accepted, but a report says that it could not be delivered. */
        BOUNCED,
        /** Its recipient reported it as spam. */
        COMPLAINED,
        /** The provider reported that the recipient's server accepted it. This can come before {@link #SENT}. */
        DELIVERED,
        /** It was stored instead of being sent. {@link #SENT} follows, as it does for any email that ends in that state. */
        CAPTURED
    }
}
