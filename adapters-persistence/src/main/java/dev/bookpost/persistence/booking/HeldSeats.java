package dev.bookpost.persistence.booking;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.SESSION_SUCCESSOR;
import static dev.bookpost.persistence.generated.Tables.WAITLIST_ENTRY;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.booking.Occupancy.Taken;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Reads the seats that a class's new sessions hold for the people who are still at its old times. */
@NullMarked
final class HeldSeats {
    /** Every booking of a class runs this, and it rarely finds anything. */
    private static final SqlTemplate SUCCESSORS = new SqlTemplate(SqlTemplate.SQL
            .select(SESSION_SUCCESSOR.RESOURCE_ID, SESSION_SUCCESSOR.OLD_START, SESSION_SUCCESSOR.NEW_START)
            .from(SESSION_SUCCESSOR)
            .where(SESSION_SUCCESSOR.RESOURCE_ID.eq(DSL.any(BookingQueries.RESOURCE_IDS)))
            .and(SESSION_SUCCESSOR.NEW_START.lt(BookingQueries.TO))
            .and(SESSION_SUCCESSOR.NEW_START.ne(SESSION_SUCCESSOR.OLD_START))
            .andNot(SESSION_SUCCESSOR.CANCELLED));

    /** A new session that holds seats for an old one. */
    record Hold(UUID resourceId, Instant oldStart, Instant newStart) {}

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

    Map<UUID, List<Taken>> byResource(List<Hold> holds) {
        Map<UUID, List<Taken>> held = new HashMap<>();
        for (Hold hold : holds) {
            Resource resource = requireNonNull(classes.get(hold.resourceId()));
            Slot session = resource.ownRules().withBreak(resource.sessionAt(hold.newStart()));
            if (session.overlaps(span)) {
                List<Taken> seats = held.computeIfAbsent(resource.id(), id -> new ArrayList<>());
                holders(resource, hold.oldStart(), session)
                        .forEach(id -> seats.add(new Taken(id, -1 - seats.size(), session)));
            }
        }
        return held;
    }

    /** A booking that overlaps the new session has a seat in it already. Seats that are left go to the old waitlist. */
    private List<UUID> holders(Resource resource, Instant oldStart, Slot session) {
        Map<UUID, Slot> booked = db.select(BOOKING.ID, BOOKING.FREE_AGAIN_AT)
                .from(BOOKING)
                .where(BOOKING.RESOURCE_ID.eq(resource.id()), BOOKING.STARTS_AT.eq(oldStart), BookingQueries.IS_LIVE)
                .fetchMap(BOOKING.ID, row -> new Slot(oldStart, row.value2()));
        List<UUID> waiting = db.select(WAITLIST_ENTRY.ID)
                .from(WAITLIST_ENTRY)
                .where(WAITLIST_ENTRY.RESOURCE_ID.eq(resource.id()), WAITLIST_ENTRY.STARTS_AT.eq(oldStart))
                .limit(Math.max(0, resource.capacity() - booked.size()))
                .fetch(WAITLIST_ENTRY.ID);
        booked.values().removeIf(session::overlaps);
        return Stream.concat(booked.keySet().stream(), waiting.stream()).toList();
    }
}
