package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.STUDIO_EVENT;

import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.events.EventCursor;
import dev.bookpost.domain.studio.events.EventRepository;
import dev.bookpost.domain.studio.events.StudioEvent;
import dev.bookpost.domain.studio.events.WebhookRepository;
import dev.bookpost.persistence.generated.tables.records.StudioEventRecord;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** The event feed in PostgreSQL. It relies on READ COMMITTED, to see the positions that the last lock holder assigned. */
@NullMarked
record JooqEventRepository(DSLContext db) implements EventRepository {
    private static final List<Field<?>> WRITTEN = List.of(
            STUDIO_EVENT.ID,
            STUDIO_EVENT.TYPE,
            STUDIO_EVENT.OCCURRED_AT,
            STUDIO_EVENT.BOOKING_ID,
            STUDIO_EVENT.RESOURCE_ID,
            STUDIO_EVENT.STATUS);
    private static final SqlTemplate INSERT = new SqlTemplate(
            SqlTemplate.SQL.insertInto(STUDIO_EVENT).set(SqlTemplate.parameters(WRITTEN.toArray(Field<?>[]::new))));

    @Override
    public void add(StudioEvent event) {
        INSERT.on(db)
                .bind(STUDIO_EVENT.ID, event.id())
                .bind(STUDIO_EVENT.TYPE, event.type().name())
                .bind(STUDIO_EVENT.OCCURRED_AT, event.occurredAt())
                .bind(STUDIO_EVENT.BOOKING_ID, event.bookingId())
                .bind(STUDIO_EVENT.RESOURCE_ID, event.resourceId())
                .bind(
                        STUDIO_EVENT.STATUS,
                        event.status() == null ? null : event.status().name())
                .sendWithNext();
    }

    @Override
    public void addForBookingsOf(UUID memberId, Instant now) {
        db.insertInto(STUDIO_EVENT, WRITTEN)
                .select(DSL.select(
                                DSL.uuid(),
                                DSL.val(StudioEvent.Type.BOOKING_UPDATED.name()),
                                DSL.val(now),
                                BOOKING.ID,
                                BOOKING.RESOURCE_ID,
                                BOOKING.STATUS)
                        .from(BOOKING)
                        .where(BOOKING.MEMBER_ID.eq(memberId)))
                .execute();
    }

    @Override
    public int assignPositions(int limit) {
        if (unnumbered(1).length == 0) {
            return 0;
        }
        // The table's own id is the key, so that studios in other schemas do not share the lock.
        db.execute(
                "select pg_advisory_xact_lock(cast(cast({0} as regclass) as bigint))",
                DSL.inline(db.render(STUDIO_EVENT)));
        UUID[] ids = unnumbered(limit);
        Field<Long> ordinal = DSL.function("array_position", Long.class, DSL.val(ids), STUDIO_EVENT.ID);
        return db.update(STUDIO_EVENT)
                .set(STUDIO_EVENT.POSITION, ordinal.plus(newest().position()))
                .where(STUDIO_EVENT.ID.eq(DSL.any(ids)))
                .execute();
    }

    private UUID[] unnumbered(int limit) {
        return db.select(STUDIO_EVENT.ID)
                .from(STUDIO_EVENT)
                .where(STUDIO_EVENT.POSITION.isNull())
                .orderBy(STUDIO_EVENT.SEQ)
                .limit(limit)
                .fetchArray(STUDIO_EVENT.ID);
    }

    @Override
    public List<EventRepository.Entry> from(long position, int limit) {
        return db.selectFrom(STUDIO_EVENT)
                .where(STUDIO_EVENT.POSITION.ge(position))
                .orderBy(STUDIO_EVENT.POSITION)
                .limit(limit)
                .fetch(JooqEventRepository::toEntry);
    }

    @Override
    public EventCursor newest() {
        return toEntry(db.selectFrom(STUDIO_EVENT)
                        .where(STUDIO_EVENT.POSITION.isNotNull())
                        .orderBy(STUDIO_EVENT.POSITION.desc())
                        .limit(1)
                        .fetchSingle())
                .cursor();
    }

    @Override
    public int countAfter(long position) {
        return db.fetchCount(STUDIO_EVENT, STUDIO_EVENT.POSITION.gt(position).or(STUDIO_EVENT.POSITION.isNull()));
    }

    @Override
    public void removeBefore(long position) {
        db.deleteFrom(STUDIO_EVENT).where(STUDIO_EVENT.POSITION.lt(position)).execute();
    }

    @Override
    public WebhookRepository webhook() {
        return new JooqWebhookRepository(db);
    }

    private static EventRepository.Entry toEntry(StudioEventRecord row) {
        return new EventRepository.Entry(
                new EventCursor(row.getPosition(), row.getId()),
                new StudioEvent(
                        row.getId(),
                        StudioEvent.Type.valueOf(row.getType()),
                        row.getOccurredAt(),
                        row.getBookingId(),
                        row.getResourceId(),
                        row.get(STUDIO_EVENT.STATUS, BookingState.Status.class)));
    }
}
