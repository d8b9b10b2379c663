package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.application.studio.availability.FreeTimes;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Ends a booking transaction at once, so that alternatives are searched after the resource lock is released. */
@NullMarked
final class TimeUnavailable extends RuntimeException {
    private final Refusal.Code code;
    private final transient Resource resource;

    TimeUnavailable(Refusal.Code code, Resource resource) {
        super(code.text(), null, false, false);
        this.code = code;
        this.resource = resource;
    }

    /** Returns the refusal with the nearest free times, or with none if the service is too busy to search for them. */
    Refusal withAlternatives(Transactions transactions, Slot wanted, Instant now) {
        try {
            return new Refusal(code, transactions.callAsWriter(tx -> new FreeTimes(tx, resource, now).nearest(wanted)));
        } catch (Refusal refusal) {
            if (refusal.code() != Refusal.Code.UNAVAILABLE) {
                throw refusal;
            }
            return new Refusal(code);
        }
    }
}
