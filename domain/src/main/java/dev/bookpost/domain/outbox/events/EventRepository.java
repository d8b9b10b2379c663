package dev.bookpost.domain.outbox.events;

import dev.bookpost.domain.outbox.origins.Origin;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The failure events that listeners have yet to handle, inside one open transaction.
 *
 * <p>Each event has a holder, at first the process that raised it. It is due for its holder at once, or when its next try has come. One lease
 * later it is <em>free</em>, which means that its holder has probably stopped, and another process may adopt it.
 */
@NullMarked
public interface EventRepository {

    /** A process with listeners. */
    record Holder(UUID id, Duration lease) {}

    /** @param failingFor the time since a listener first failed on it, or null if none has */
    record StoredEvent(UUID id, EmailEvent event, @Nullable Duration failingFor) {}

    /** Returns the database's error if this user may not change or delete events. */
    Optional<String> checkPrivileges();

    /** Stores the events, or returns an error that will last, such as a missing grant. In both cases the transaction goes on. */
    Optional<String> add(List<EmailEvent> events, Holder holder, Origin origin);

    /** Returns the holder's events that have been due the longest, and starts their leases again. */
    List<StoredEvent> takeDue(Holder holder, int limit);

    /** Returns nothing if the holder has no events. The time is zero or negative if one is due. */
    Optional<Duration> timeUntilDue(Holder holder);

    /** Notes that a listener has failed on these events, and makes them due again after the delay. */
    void postpone(List<UUID> ids, Holder holder, Duration delay);

    void delete(List<UUID> ids);

    /** Makes all of the holder's events free. */
    void release(Holder holder);

    /** Gives up to this many events of one origin to another, and returns how many it has found. It finds none if this user may not change them. */
    int move(Origin from, Origin to, int limit);

    /** Returns the origins of the free events. It finds none if this user may not read them. */
    Set<Origin> originsOfFree();

    /** Makes free events of these origins due for a new holder, and returns how many it has found. */
    int adopt(Set<Origin> origins, Holder holder, int limit);

    /** Returns events that have been free for longer than this. It finds none if this user may not read them. */
    List<StoredEvent> findFree(Duration time, int limit);
}
