package dev.bookpost.domain.studio.events;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Stores the event feed. Writers insert events without a position, and share no lock. Readers number the events that have
 * been committed, so a transaction that commits late can never land behind a cursor.
 *
 * <p>There is always an oldest entry, which only marks the start of the feed: at first a placeholder, and later the newest
 * event that has expired. A cursor has therefore missed nothing exactly if its own entry still exists.
 *
 * <p>Ordering by transaction id instead would make readers wait for every open transaction.
 */
@NullMarked
public interface EventRepository {

    /** An event that has its place in the feed. */
    record Entry(EventCursor cursor, StudioEvent event) {}

    void add(StudioEvent event);

    /** Adds an update for every booking that a member has had. */
    void addForBookingsOf(UUID memberId, Instant now);

    /** Numbers committed events in insert order, and returns how many. Others who number wait until this transaction ends. */
    int assignPositions(int limit);

    /** Returns the entries at and after a position, from one snapshot. */
    List<Entry> from(long position, int limit);

    EventCursor newest();

    /** Counts the events after a position, including those that have none yet. */
    int countAfter(long position);

    void removeBefore(long position);

    /** Returns the state of the feed's webhook, in the same transaction. */
    WebhookRepository webhook();
}
