package dev.bookpost.domain.outbox.bounces;

import dev.bookpost.domain.outbox.BounceType;
import dev.bookpost.domain.outbox.contents.TrackingCode;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Stores bounces. Each method runs in a transaction of its own, unless the repository is an open transaction's. It takes a few
 * statements for hundreds of emails.
 */
@NullMarked
public interface BounceRepository {

    /** Returns those of the emails that are queued or in the history, and whose recipients have not been erased. */
    Map<UUID, KnownEmail> find(Collection<UUID> emailIds);

    /** Returns the codes of the emails that were sent as one message, by the text of that message's code. */
    Map<String, List<TrackingCode>> findCombined(Collection<String> messageCodes);

    /**
     * Records bounces, each of which may replace that of an earlier attempt. A hard one also suppresses the recipient.
     *
     * @param bounces at most one of each type for an email
     * @return those that were new, and whose emails are still known
     */
    List<NewBounce> add(List<NewBounce> bounces);

    /** Takes when emails were delivered, and deletes their soft bounces from before that. Returns the emails that had one. */
    Set<UUID> deleteSoftBefore(Map<UUID, Instant> deliveries);

    /** Counts the reports that are still on record, whichever process recorded them. */
    int count(BounceType type);
}
