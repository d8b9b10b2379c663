package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.SESSION_SUCCESSOR;
import static dev.bookpost.persistence.generated.Tables.WAITLIST_ENTRY;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.studio.booking.Occupancy.Taken;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.heldseats.HeldSeats;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Row2;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Reads the holds of some classes, and the people whom they are for. {@link HeldSeats} decides which seats those take. */
@NullMarked
final class HeldSeatQueries {
    /** Selects the rows of {@link HeldSeats#holds}. */
    static final Condition IS_HOLD =
            SESSION_SUCCESSOR.NEW_START.ne(SESSION_SUCCESSOR.OLD_START).andNot(SESSION_SUCCESSOR.CANCELLED);

    /** Every booking of a class runs this, and it rarely finds anything. */
    private static final SqlTemplate SUCCESSORS = new SqlTemplate(SqlTemplate.SQL
            .select(SESSION_SUCCESSOR.RESOURCE_ID, SESSION_SUCCESSOR.OLD_START, SESSION_SUCCESSOR.NEW_START)
            .from(SESSION_SUCCESSOR)
            .where(SESSION_SUCCESSOR.RESOURCE_ID.eq(DSL.any(BookingQueries.RESOURCE_IDS)))
            .and(SESSION_SUCCESSOR.NEW_START.lt(BookingQueries.TO))
            .and(IS_HOLD));

    private record OldSession(UUID resourceId, Instant start) {}

    private final DSLContext db;
    private final Slot span;
    private final Map<UUID, Resource> classes = new HashMap<>();
    private final Map<UUID, List<Successor>> successors = new HashMap<>();

    HeldSeatQueries(DSLContext db, List<Resource> resources, Slot span) {
        this.db = db;
        this.span = span;
        resources.stream().filter(Resource::isClass).forEach(resource -> classes.put(resource.id(), resource));
    }

    /** Returns the query for the holds, unless there are no classes. */
    Optional<SqlTemplate.Call> query() {
        if (classes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(SUCCESSORS
                .on(db)
                .bind(BookingQueries.RESOURCE_IDS, classes.keySet().toArray(UUID[]::new))
                .bind(BookingQueries.TO, span.end())
                .onRow(row -> successors
                        .computeIfAbsent(row.get(SESSION_SUCCESSOR.RESOURCE_ID), id -> new ArrayList<>())
                        .add(new Successor(
                                row.get(SESSION_SUCCESSOR.OLD_START), row.get(SESSION_SUCCESSOR.NEW_START), false))));
    }

    /** Adds the held seats to each resource's booked ones, once {@link #query} has run. It takes two queries, if any hold is in the span. */
    void addTo(Map<UUID, List<Taken>> seats) {
        List<HeldSeats> all = successors.entrySet().stream()
                .map(rows -> new HeldSeats(requireNonNull(classes.get(rows.getKey())), rows.getValue()).during(span))
                .toList();
        List<Row2<UUID, Instant>> oldSessions = all.stream()
                .flatMap(
                        held -> held.holds().map(hold -> DSL.row(held.resource().id(), hold.oldStart())))
                .toList();
        if (oldSessions.isEmpty()) {
            return;
        }
        Map<OldSession, List<HeldSeats.Booked>> booked = db.select(
                        BOOKING.RESOURCE_ID, BOOKING.STARTS_AT, BOOKING.ID, BOOKING.FREE_AGAIN_AT)
                .from(BOOKING)
                .where(DSL.row(BOOKING.RESOURCE_ID, BOOKING.STARTS_AT).in(oldSessions), BookingQueries.IS_LIVE)
                .fetchGroups(
                        row -> new OldSession(row.value1(), row.value2()),
                        row -> new HeldSeats.Booked(row.value3(), new Slot(row.value2(), row.value4())));
        Map<OldSession, List<UUID>> waiting = db.select(
                        WAITLIST_ENTRY.RESOURCE_ID, WAITLIST_ENTRY.STARTS_AT, WAITLIST_ENTRY.ID)
                .from(WAITLIST_ENTRY)
                .where(DSL.row(WAITLIST_ENTRY.RESOURCE_ID, WAITLIST_ENTRY.STARTS_AT)
                        .in(oldSessions))
                .fetchGroups(row -> new OldSession(row.value1(), row.value2()), row -> row.value3());
        for (HeldSeats held : all) {
            UUID id = held.resource().id();
            seats.put(
                    id,
                    held.addTo(
                            seats.getOrDefault(id, List.of()),
                            start -> booked.getOrDefault(new OldSession(id, start), List.of()),
                            start -> waiting.getOrDefault(new OldSession(id, start), List.of())));
        }
    }
}
