package dev.bookpost.application.studio.memberdirectory;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.ResourceNames;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.text.Texts;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads members and bookings for export. No transaction stays open while the caller writes. */
@NullMarked
public record Exports(Transactions transactions) {
    private static final int BATCH = 1_000;
    /** Returns the batch of members that follows this one by name, or the first for null. It is empty at the end. */
    public List<Member> members(Member reader, @Nullable Member last) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.directory().after(last, BATCH));
    }

    /** Returns the passes of these members that are not revoked and have visits left, by member. */
    public Map<UUID, List<Pass>> balances(Member reader, List<Member> members) {
        Access.toRead(reader);
        return transactions
                .call(tx -> tx.passes().ofAll(members.stream().map(Member::id).toList()))
                .stream()
                .filter(pass -> !pass.revoked() && pass.remaining() > 0)
                .collect(Collectors.groupingBy(Pass::memberId));
    }

    /** Returns the names of all resources by id, with their days if several share a name. */
    public Map<UUID, String> resourceNames(Member reader, Texts texts) {
        Access.toRead(reader);
        return ResourceNames.distinct(transactions.call(tx -> tx.resources().all()), texts);
    }

    /** Returns one batch of bookings in order of start time. The cursor is null for the first. */
    public Page<Visit> bookings(Member reader, Filter filter, @Nullable String cursor) {
        Access.toRead(reader);
        return transactions.call(tx ->
                VisitBatches.complete(tx, tx.bookings().list(filter, new Page.Request(cursor, BATCH))));
    }
}
