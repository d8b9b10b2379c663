package dev.bookpost.application.studio.memberdirectory;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Reads a long list of bookings in batches, with their members and resources. */
@NullMarked
public final class VisitBatches {
    private VisitBatches() {}

    /** Adds the members and resources to a batch of bookings. */
    public static Page<Visit> complete(Transaction tx, Page<Booking> page) {
        Map<UUID, Member> members =
                tx.directory().byId(page.items().stream().map(Booking::memberId).toList());
        Function<UUID, Resource> resources =
                tx.resources().lookupOf(page.items().stream().map(Booking::resourceId));
        return page.map(booking -> new Visit(
                booking, resources.apply(booking.resourceId()), requireNonNull(members.get(booking.memberId()))));
    }
}
