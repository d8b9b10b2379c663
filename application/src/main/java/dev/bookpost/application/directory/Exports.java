package dev.bookpost.application.directory;

import dev.bookpost.application.booking.Bookings.Visit;
import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.studio.StudioRepositories;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads members and bookings for export. No transaction stays open while the caller writes. */
@NullMarked
public record Exports(Transactions transactions) {
    private static final int BATCH = 1_000;

    public List<Member> members(Member reader) {
        Access.toRead(reader);
        return transactions.call(tx -> StudioRepositories.of(tx).directory().all());
    }
    /** Returns one batch of bookings in order of start time. The cursor is null for the first. */
    public Page<Visit> bookings(Member reader, Filter filter, @Nullable String cursor) {
        Access.toRead(reader);
        return transactions.call(tx -> {
            Page<Booking> page = tx.bookings().list(filter, new Page.Request(cursor, BATCH));
            Map<UUID, Member> members = StudioRepositories.of(tx)
                    .directory()
                    .byId(page.items().stream().map(Booking::memberId).toList());
            Map<UUID, Resource> resources = new HashMap<>();
            return page.map(booking -> new Visit(
                    booking,
                    resources.computeIfAbsent(booking.resourceId(), tx.resources()::get),
                    members.get(booking.memberId())));
        });
    }
}
