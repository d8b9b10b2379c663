package dev.bookpost.domain.studio.pass;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Stores passes. A balance is stable only while its member is locked. */
@NullMarked
public interface PassRepository {
    /** Does nothing if a pass with this id exists. */
    void add(Pass pass);
    /** Returns a member's passes in order of expiry, with balances derived from their bookings. */
    List<Pass> of(UUID memberId);
    /** Like {@link #add}, for many passes. */
    void addAll(List<Pass> passes);

    /** Returns the passes of several members. */
    List<Pass> ofAll(Collection<UUID> memberIds);

    /** Returns false if the member has no such pass. */
    boolean revoke(UUID memberId, UUID id);
}
