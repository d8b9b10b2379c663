package dev.bookpost.domain.outbox.bounces;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Stores bounces. Each method runs in a transaction of its own. */
@NullMarked
public interface BounceRepository {

    /** Whether an email with this code went to this recipient and has no bounce of this type yet. */
    boolean awaits(TrackingCode code, EmailAddress recipient, BounceType type);

    /** Whether an email with this code went to this recipient, whatever bounces it has. */
    default boolean matches(TrackingCode code, EmailAddress recipient) {
        return awaits(code, recipient, BounceType.NONE); // this type is never stored
    }

    /** Returns the recipient of the email with this code. */
    Optional<EmailAddress> recipientOf(TrackingCode code);

    /** Returns the codes of the emails that were sent as one message with this code. */
    List<TrackingCode> findCombined(TrackingCode ofMessage);

    /**
     * Records a bounce, which may replace that of an earlier attempt. A hard one also suppresses the recipient.
     *
     * @return false if the email already has a bounce of this type
     */
    boolean add(UUID emailId, BounceType type, @Nullable String status, BounceDetails details);

    /** Whether the email has a report of this type. */
    boolean has(UUID emailId, BounceType type);

    /** Counts the reports that are still on record, whichever process recorded them. */
    int count(BounceType type);
}
