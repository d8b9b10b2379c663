package dev.bookpost.tests.booking;

import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jooq.Record;

/**
 * Finds what {@link RushRace} has used twice. Two bookings may have the same teacher or room only if one of them was called off when that
 * came about. They then both stand if its time is restored.
 */
final class RaceAudit {

    private static final String LIVE = """
            with live as (
                select b.*, r.room, r.capacity, coalesce(s.teacher, r.teacher) as teacher
                from booking b
                join resource r on r.id = b.resource_id
                left join teacher_substitution s on s.resource_id = r.id and s.starts_at = b.starts_at
                where b.status in ('PENDING', 'CONFIRMED'))
            """;
    private static final String TEACHERS_AND_ROOMS = LIVE + """
            select a.resource_id, a.starts_at, a.ends_at, b.resource_id, b.starts_at, b.ends_at, a.id, b.id from live a, live b
            where a.resource_id < b.resource_id and (a.starts_at, a.free_again_at) overlaps (b.starts_at, b.free_again_at)
              and (nullif(a.teacher, '') = b.teacher or nullif(a.room, '') = b.room)""";
    private static final String SEATS_AND_VISITS = LIVE + """
            select 'seat at ' || starts_at from live group by resource_id, starts_at, capacity having count(*) > capacity
            union all
            select 'visit of ' || id from member_pass p where visits < (select count(*) from live where pass_id = p.id)""";

    private final DSLContext db;
    private final Transactions transactions;
    private final Set<List<Object>> allowedPairs = new HashSet<>();
    private Map<UUID, Resource> atLastCheck = Map.of();

    RaceAudit(DSLContext db, Transactions transactions) {
        this.db = db;
        this.transactions = transactions;
    }

    List<String> violations() {
        return violations(Set.of());
    }

    /** Takes the resources that were edited twice since the last check, which may have dropped a time and restored it unseen. */
    List<String> violations(Set<UUID> editedTwice) {
        Map<UUID, Resource> current = transactions.call(tx -> tx.resources().all()).stream()
                .collect(Collectors.toMap(Resource::id, resource -> resource));
        List<String> found = new ArrayList<>(db.fetch(SEATS_AND_VISITS).getValues(0, String.class));
        for (Record pair : db.fetch(TEACHERS_AND_ROOMS)) {
            if (wasCalledOff(pair, 0, current, editedTwice) || wasCalledOff(pair, 3, current, editedTwice)) {
                allowedPairs.add(pair.intoList());
            } else if (!allowedPairs.contains(pair.intoList())) {
                found.add("teacher or room at " + pair.get(1));
            }
        }
        atLastCheck = current;
        return found;
    }

    /** Returns how many pairs of bookings have shared a teacher or room because one of them was called off. */
    int allowedPairs() {
        return allowedPairs.size();
    }

    private boolean wasCalledOff(Record pair, int firstColumn, Map<UUID, Resource> current, Set<UUID> editedTwice) {
        UUID id = pair.get(firstColumn, UUID.class);
        Slot slot = new Slot(pair.get(firstColumn + 1, Instant.class), pair.get(firstColumn + 2, Instant.class));
        Resource resource = requireNonNull(current.get(id));
        return resource.isCalledOff(slot)
                || atLastCheck.getOrDefault(id, resource).isCalledOff(slot)
                || editedTwice.contains(id);
    }
}
