package dev.bookpost.application.studio.lifecycle;

import org.jspecify.annotations.NullMarked;

/** Ends a booking transaction so that it can restart with the wide lock. Widening a lock that is held could deadlock. */
@NullMarked
public final class WideLockNeeded extends RuntimeException {

    public WideLockNeeded() {
        super(null, null, false, false);
    }
}
