package dev.bookpost.application.booking;

import org.jspecify.annotations.NullMarked;

/** Ends a booking transaction so that it can restart with the wide lock. Widening a lock that is held could deadlock. */
@NullMarked
final class WideLockNeeded extends RuntimeException {
    WideLockNeeded() {
        super(null, null, false, false);
    }
}
