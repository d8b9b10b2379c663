package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.SESSION_SUCCESSOR;
import static dev.bookpost.persistence.generated.Tables.WAITLIST_ENTRY;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.studio.booking.Occupancy;
import dev.bookpost.domain.studio.booking.Occupancy.Taken;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record4;
import org.jooq.Row2;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Reads the seats that a class's new sessions hold for the people who are still at its old times. */
@NullMarked
final class HeldSeats {
    static final Condition IS_HOLD =
            SESSION_SUCCESSOR.NEW_START.ne(SESSION_SUCCESSOR.OLD_START).andNot(SESSION_SUCCESSOR.CANCELLED);

    /** Every booking of a class runs this, and it rarely finds anything. */
    private static final SqlTemplate SUCCESSORS = new SqlTemplate(SqlTemplate.SQL
            .select(SESSION_SUCCESSOR.RESOURCE_ID, SESSION_SUCCESSOR.OLD_START, SESSION_SUCCESSOR.NEW_START)
            .from(SESSION_SUCCESSOR)
            .where(SESSION_SUCCESSOR.RESOURCE_ID.eq(DSL.any(BookingQueries.RESOURCE_IDS)))
            .and(SESSION_SUCCESSOR.NEW_START.lt(BookingQueries.TO))
            .and(IS_HOLD));

    /** A new session that holds seats for an old one. */
    record Hold(UUID resourceId, Instant oldStart, Instant newStart) {
        private OldSession old() {
            return new OldSession(resourceId, oldStart);
        }
    }

    private record OldSession(UUID resourceId, Instant start) {}

    private final DSLContext db;
    private final Slot span;
    private final Map<UUID, Resource> classes = new HashMap<>();

    HeldSeats(DSLContext db, List<Resource> resources, Slot span) {
        this.db = db;
        this.span = span;
        resources.stream().filter(Resource::isClass).forEach(resource -> classes.put(resource.id(), resource));
    }

    /** Returns the query for the holds, unless there are no classes. */
    Optional<SqlTemplate.Call> query(Consumer<Hold> onHold) {
        if (classes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(SUCCESSORS
                .on(db)
                .bind(BookingQueries.RESOURCE_IDS, classes.keySet().toArray(UUID[]::new))
                .bind(BookingQueries.TO, span.end())
                .onRow(row -> onHold.accept(new Hold(
                        row.get(SESSION_SUCCESSOR.RESOURCE_ID),
                        row.get(SESSION_SUCCESSOR.OLD_START),
                        row.get(SESSION_SUCCESSOR.NEW_START)))));
    }

    /** Adds the held seats to each resource's booked ones. It takes two queries, if any of the holds is in the span. */
    void addTo(Function<UUID, List<Taken>> seatsOf, List<Hold> all) {
        List<Hold> holds =
                all.stream().filter(hold -> sessionOf(hold).overlaps(span)).toList();
        if (holds.isEmpty()) {
            return;
        }
        List<Row2<UUID, Instant>> oldSessions = holds.stream()
                .map(hold -> DSL.row(hold.resourceId(), hold.oldStart()))
                .toList();
        Map<OldSession, List<Record4<UUID, Instant, UUID, Instant>>> booked = db.select(
                        BOOKING.RESOURCE_ID, BOOKING.STARTS_AT, BOOKING.ID, BOOKING.FREE_AGAIN_AT)
                .from(BOOKING)
                .where(DSL.row(BOOKING.RESOURCE_ID, BOOKING.STARTS_AT).in(oldSessions), BookingQueries.IS_LIVE)
                .collect(Collectors.groupingBy(row -> new OldSession(row.value1(), row.value2())));
        Map<OldSession, List<UUID>> waiting = db.select(
                        WAITLIST_ENTRY.RESOURCE_ID, WAITLIST_ENTRY.STARTS_AT, WAITLIST_ENTRY.ID)
                .from(WAITLIST_ENTRY)
                .where(DSL.row(WAITLIST_ENTRY.RESOURCE_ID, WAITLIST_ENTRY.STARTS_AT)
                        .in(oldSessions))
                .fetchGroups(row -> new OldSession(row.value1(), row.value2()), row -> row.value3());
        for (Hold hold : holds) {
            Slot session = sessionOf(hold);
            // A booking that overlaps the new session has a seat in it already.
            booked.getOrDefault(hold.old(), List.of()).stream()
                    .filter(row -> !new Slot(row.value2(), row.value4()).overlaps(session))
                    .forEach(row -> add(seatsOf.apply(hold.resourceId()), row.value3(), session));
        }
        holds.forEach(hold ->
                addWaiting(seatsOf.apply(hold.resourceId()), hold, waiting.getOrDefault(hold.old(), List.of())));
    }

    /** The old waitlist gets only the seats that are left by all bookings, including those that have already moved. */
    private void addWaiting(List<Taken> seats, Hold hold, List<UUID> waiting) {
        Resource resource = classOf(hold);
        for (UUID entry : waiting) {
            if (!new Occupancy(resource, seats).fits(resource.sessionAt(hold.newStart()))) {
                return;
            }
            add(seats, entry, sessionOf(hold));
        }
    }

    private static void add(List<Taken> seats, UUID holder, Slot session) {
        seats.add(new Taken(holder, -1 - seats.size(), session));
    }

    private Slot sessionOf(Hold hold) {
        Resource resource = classOf(hold);
        return resource.ownRules().withBreak(resource.sessionAt(hold.newStart()));
    }

    private Resource classOf(Hold hold) {
        return requireNonNull(classes.get(hold.resourceId()));
    }
}
