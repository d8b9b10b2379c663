package dev.bookpost.domain.outbox.store;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers which emails count toward their recipient's limit, inside an open transaction. Its store deletes an entry a week
 * after the email was due, and when the address is erased.
 */
@NullMarked
public interface RecipientTally {
    /** An email that was allowed to be sent. */
    record Entry(String recipient, Instant dueAt, UUID emailId) {}

    /** Returns the entries of these recipients that were due between the two times, unless their email was cancelled. */
    List<Entry> find(Set<String> recipients, Instant from, Instant to);

    /** Adds entries for locked emails that have none. */
    void add(List<Entry> entries);
}
