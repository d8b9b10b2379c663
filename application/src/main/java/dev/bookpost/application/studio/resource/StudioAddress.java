package dev.bookpost.application.studio.resource;

import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.profile.Studio;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Treats a new address of the studio as a new place for each of its resources. */
@NullMarked
record StudioAddress(BookingLifecycle lifecycle) {
    /** Saves the locked studio. Revising all of its bookings would keep every resource locked for too long, so each is revised with its email. */
    void save(Transaction tx, Studio before, Studio after) {
        BookingLocks locks = new BookingLocks(tx, lifecycle);
        if (!before.address().equals(after.address())) {
            locks.lockResources(tx.resources().all().stream().map(Resource::id));
        }
        tx.resources().save(after);
        tx.events().add(StudioEvent.studioUpdated(lifecycle.now()));
        for (UUID id : locks.resourceIds()) {
            ChangedDetails.record(tx, locks.resource(id), tx.resources().get(id), lifecycle.now());
        }
    }
}
