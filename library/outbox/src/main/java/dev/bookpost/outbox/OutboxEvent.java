package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.Reason;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Says how an email ended. In a Spring application, it is also published as an application event.
 *
 * @param id can be passed to {@link MailOutbox#status}, which gives the email's reference and replies
 * @param recipient the address in lower case
 * @param reason why the email is dead or was discarded; otherwise null
 */
@NullMarked
public record OutboxEvent(
        Type type,
        UUID id,
        String kind,
        String recipient,
        @Nullable Reason reason) {

    /** What happened to the email. */
    public enum Type {
        /** The mail server accepted it. */
        SENT,
        /** It will not be retried unless it is requeued. */
        DEAD,
        /** It was dropped, because its address is suppressed or by {@link JdbcMailOutbox#discard}. */
        DISCARDED,
        /** It was dropped, because its time ran out. */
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
