package dev.bookpost.domain.studio.internal;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.studio.StudioRepositories;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Stores the one waitlist that a member has asked to join before confirming their address. */
@NullMarked
public interface WaitlistRequestRepository {
    /** Implemented by the {@link StudioRepositories} of a store that has this repository. */
    interface Provider {
        WaitlistRequestRepository waitlistRequests();
    }

    /** A store that was written for an earlier release has none. */
    static Optional<WaitlistRequestRepository> of(Transaction tx) {
        return StudioRepositories.of(tx) instanceof Provider provider
                ? Optional.of(provider.waitlistRequests())
                : Optional.empty();
    }

    /** A time to wait for. It has no place in line yet. */
    record WaitlistRequest(UUID resourceId, Slot slot, String note) {}

    /** Replaces the member's earlier request. */
    void save(UUID memberId, WaitlistRequest request);

    Optional<WaitlistRequest> find(UUID memberId);

    void remove(UUID memberId);

    /** Deletes the requests for times that have begun, including those of members who confirmed in another way. */
    void removePast(Instant now);
}
