package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;

import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.report.ReportRepository;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqReportRepository(DSLContext db) implements ReportRepository {
    @Override
    public List<Totals> startingIn(Slot period) {
        Condition confirmed = BOOKING.STATUS.eq(Status.CONFIRMED.name());
        return db.select(
                        BOOKING.RESOURCE_ID,
                        BOOKING.STARTS_AT,
                        BOOKING.ENDS_AT,
                        DSL.count().filterWhere(confirmed),
                        DSL.count().filterWhere(confirmed, BOOKING.ATTENDANCE.eq(Attendance.NO_SHOW.name())),
                        DSL.count().filterWhere(BOOKING.CANCELLED_LATE))
                .from(BOOKING)
                .where(BOOKING.STARTS_AT.ge(period.start()), BOOKING.STARTS_AT.lt(period.end()))
                .groupBy(BOOKING.RESOURCE_ID, BOOKING.STARTS_AT, BOOKING.ENDS_AT)
                .fetch(Records.mapping((resourceId, start, end, bookings, noShows, late) -> new Totals(
                        resourceId,
                        start,
                        bookings,
                        bookings * Duration.between(start, end).toMinutes(),
                        noShows,
                        late)));
    }
}
