package dev.bookpost.application.studio.changeemails;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.notice.CallRepository;
import dev.bookpost.domain.studio.notice.CallRepository.Call;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import org.jspecify.annotations.NullMarked;

/** Reads the changes whose email has not reached their member. The news that has no email yet comes from {@link Untold}. */
@NullMarked
public record StoredCalls(Transaction tx, Instant now) {

    /** Returns what one member has missed. */
    public Optional<Call> of(UUID memberId) {
        return list(new Filter(null, null, memberId, null, null), 1).stream().findFirst();
    }

    /** Returns the first members who missed a change that matches the filter. */
    public List<Call> list(Filter filter, int limit) {
        CallRepository.Urgency urgency =
                new CallRepository.Urgency(now, now.plus(Untold.LEAD), now.plus(Untold.TIME_TO_DECIDE));
        Map<UUID, Resource> resources = new HashMap<>();
        BiPredicate<UUID, Slot> isCalledOff = (id, slot) -> {
            if (!resources.containsKey(id)) { // most lists need no resource at all
                tx.resources().all().forEach(resource -> resources.put(resource.id(), resource));
            }
            return requireNonNull(resources.get(id)).isCalledOff(slot);
        };
        return tx.calls().open(filter, urgency, isCalledOff, limit);
    }
}
