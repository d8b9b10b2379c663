package dev.bookpost.domain.studio.waitlist;

import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Stores the one waitlist that a member has asked to join before confirming their address. */
@NullMarked
public interface WaitlistRequestRepository {

    /** A time to wait for. It has no place in line yet. */
    record WaitlistRequest(UUID resourceId, Slot slot, String note) {}

    /** Replaces the member's earlier request. */
    void save(UUID memberId, WaitlistRequest request);

    Optional<WaitlistRequest> find(UUID memberId);

    void remove(UUID memberId);

    /**
     * Gives the requests for a locked resource new times.
     *
     * @param newTime returns the time that replaces a requested one, or nothing if that stays
     */
    void move(UUID resourceId, Function<Slot, Optional<Slot>> newTime);

    /** Deletes the requests for times that have begun, including those of members who confirmed in another way. */
    void removePast(Instant now);
}
