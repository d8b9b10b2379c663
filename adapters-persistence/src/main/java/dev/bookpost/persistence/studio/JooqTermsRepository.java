package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.BOOKING_TERMS;
import static dev.bookpost.persistence.generated.Tables.CLOSURE_CHECK;
import static dev.bookpost.persistence.generated.Tables.EMAIL_HISTORY;
import static dev.bookpost.persistence.generated.Tables.RESOURCE_ARCHIVE;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.changepolicy.BookingTerms.Mark;
import dev.bookpost.domain.studio.changepolicy.TermsRepository;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.persistence.jdbc.ResultRow;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqTermsRepository(DSLContext db) implements TermsRepository {

    private static final Field<UUID[]> IDS = DSL.param("ids", UUID[].class);
    private static final SqlTemplate FIND = new SqlTemplate(SqlTemplate.SQL
            .select(BOOKING_TERMS.fields())
            .from(BOOKING_TERMS)
            .where(BOOKING_TERMS.BOOKING_ID.eq(DSL.any(IDS))));

    @Override
    public Map<UUID, BookingTerms> findAll(Collection<UUID> bookingIds) {
        return FIND
                .on(db)
                .bind(IDS, bookingIds.toArray(UUID[]::new))
                .fetch(row -> Map.entry(row.get(BOOKING_TERMS.BOOKING_ID), toTerms(row)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static BookingTerms toTerms(ResultRow row) {
        return new BookingTerms(
                row.getOrNull(BOOKING_TERMS.FREE_CANCEL_HOURS),
                Stream.of(Mark.values()).filter(mark -> row.get(column(mark))).collect(Collectors.toSet()),
                row.get(BOOKING_TERMS.MOVED_AFTER_SEQ));
    }

    @Override
    public Set<UUID> marked(Collection<UUID> bookingIds, Mark mark) {
        return db.select(BOOKING_TERMS.BOOKING_ID)
                .from(BOOKING_TERMS)
                .where(BOOKING_TERMS.BOOKING_ID.eq(DSL.any(bookingIds.toArray(UUID[]::new))))
                .and(column(mark))
                .fetchSet(BOOKING_TERMS.BOOKING_ID);
    }

    @Override
    public void mark(UUID bookingId, Mark mark) {
        set(bookingId, column(mark), true);
    }

    @Override
    public List<UUID> withUnmarkedDiscard(Instant now) {
        return db.select(BOOKING.ID)
                .from(BOOKING)
                .where(BOOKING.STARTS_AT.gt(now), JooqCallRepository.IS_LIVE)
                .andExists(DSL.selectOne()
                        .from(EMAIL_HISTORY)
                        .where(EMAIL_HISTORY.REFERENCE.eq(BOOKING.ID), EMAIL_HISTORY.KIND.eq(BookingMails.REMINDER))
                        .and(EMAIL_HISTORY.STATE.eq(MailState.DISCARDED.name())))
                .andNotExists(DSL.selectOne()
                        .from(BOOKING_TERMS)
                        .where(BOOKING_TERMS.BOOKING_ID.eq(BOOKING.ID))
                        .and(BOOKING_TERMS.REMINDER_DISCARDED))
                .fetch(BOOKING.ID);
    }

    /** Sets one of a booking's terms, and adds its row if it has none. */
    private <T> void set(UUID bookingId, Field<T> column, T value) {
        db.insertInto(BOOKING_TERMS, BOOKING_TERMS.BOOKING_ID, column)
                .values(bookingId, value)
                .onConflict(BOOKING_TERMS.BOOKING_ID)
                .doUpdate()
                .set(column, value)
                .execute();
    }

    @Override
    public void unmark(UUID bookingId, Mark mark) {
        db.update(BOOKING_TERMS)
                .set(column(mark), false)
                .where(BOOKING_TERMS.BOOKING_ID.eq(bookingId))
                .execute();
    }

    private static Field<Boolean> column(Mark mark) {
        return switch (mark) {
            case MOVED_BY_STUDIO -> BOOKING_TERMS.MOVED_BY_STUDIO;
            case CANCELLED_BY_DESK -> BOOKING_TERMS.CANCELLED_BY_DESK;
            case OFFER_EXPIRED -> BOOKING_TERMS.OFFER_EXPIRED;
            case ADDRESS_VOUCHED -> BOOKING_TERMS.ADDRESS_VOUCHED;
            case HOLDS_COURSE -> BOOKING_TERMS.HOLDS_COURSE;
            case OFFER_DECLINED -> BOOKING_TERMS.OFFER_DECLINED;
            case REMINDER_DISCARDED -> BOOKING_TERMS.REMINDER_DISCARDED;
            case RETAKEN -> BOOKING_TERMS.RETAKEN;
            case VISIT_REUSED -> BOOKING_TERMS.VISIT_REUSED;
            case EMAILED_SEPARATELY -> BOOKING_TERMS.EMAILED_SEPARATELY;
        };
    }

    /** PostgreSQL's {@code least} ignores null. */
    @Override
    public void keepDeadline(UUID resourceId, int freeCancelHours, Instant now) {
        db.insertInto(BOOKING_TERMS, BOOKING_TERMS.BOOKING_ID, BOOKING_TERMS.FREE_CANCEL_HOURS)
                .select(DSL.select(BOOKING.ID, DSL.val(freeCancelHours))
                        .from(BOOKING)
                        .where(BOOKING.RESOURCE_ID.eq(resourceId), BOOKING.ENDS_AT.gt(now))
                        .and(JooqCallRepository.IS_LIVE))
                .onConflict(BOOKING_TERMS.BOOKING_ID)
                .doUpdate()
                .set(
                        BOOKING_TERMS.FREE_CANCEL_HOURS,
                        DSL.least(BOOKING_TERMS.FREE_CANCEL_HOURS, DSL.val(freeCancelHours)))
                .execute();
    }

    @Override
    public void recordArchived(UUID resourceId, Instant now) {
        db.insertInto(RESOURCE_ARCHIVE, RESOURCE_ARCHIVE.RESOURCE_ID, RESOURCE_ARCHIVE.ARCHIVED_AT)
                .values(resourceId, now)
                .onConflict(RESOURCE_ARCHIVE.RESOURCE_ID)
                .doUpdate()
                .set(RESOURCE_ARCHIVE.ARCHIVED_AT, now)
                .execute();
    }

    @Override
    public Map<UUID, Instant> archiveDates() {
        return db.selectFrom(RESOURCE_ARCHIVE).fetchMap(RESOURCE_ARCHIVE.RESOURCE_ID, RESOURCE_ARCHIVE.ARCHIVED_AT);
    }

    @Override
    public Optional<Instant> lastClosureCheck() {
        return db.selectFrom(CLOSURE_CHECK).fetchOptional(CLOSURE_CHECK.CHECKED_AT);
    }

    @Override
    public void recordClosureCheck(Instant now) {
        db.insertInto(CLOSURE_CHECK, CLOSURE_CHECK.CHECKED_AT)
                .values(now)
                .onConflict(CLOSURE_CHECK.ONLY_ROW)
                .doUpdate()
                .set(CLOSURE_CHECK.CHECKED_AT, now)
                .execute();
    }

    /** Adding 0 keeps the planner from walking through the whole history in the order of seq. */
    @Override
    public void recordMove(UUID bookingId) {
        db.insertInto(BOOKING_TERMS, BOOKING_TERMS.BOOKING_ID, BOOKING_TERMS.MOVED_AFTER_SEQ)
                .select(DSL.select(DSL.val(bookingId), DSL.coalesce(DSL.max(EMAIL_HISTORY.SEQ.plus(0)), 0L))
                        .from(EMAIL_HISTORY)
                        .where(EMAIL_HISTORY.REFERENCE.eq(bookingId)))
                .onConflict(BOOKING_TERMS.BOOKING_ID)
                .doUpdate()
                .setNonKeyToExcluded()
                .execute();
    }

    @Override
    public void recordReleased(UUID bookingId, Instant start) {
        set(bookingId, BOOKING_TERMS.RELEASED_START, start);
    }

    @Override
    public Map<UUID, Instant> releasedStarts(Collection<UUID> bookingIds) {
        return db.select(BOOKING_TERMS.BOOKING_ID, BOOKING_TERMS.RELEASED_START)
                .from(BOOKING_TERMS)
                .where(BOOKING_TERMS.BOOKING_ID.eq(DSL.any(bookingIds.toArray(UUID[]::new))))
                .and(BOOKING_TERMS.RELEASED_START.isNotNull())
                .fetchMap(BOOKING_TERMS.BOOKING_ID, BOOKING_TERMS.RELEASED_START);
    }
}
