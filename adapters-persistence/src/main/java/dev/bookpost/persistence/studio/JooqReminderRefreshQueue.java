package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.BOOKING;
import static dev.bookpost.persistence.generated.Tables.REMINDER_REFRESH;

import dev.bookpost.domain.studio.booking.BookingRepository;
import dev.bookpost.domain.studio.booking.ReminderRefreshQueue;
import java.util.List;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqReminderRefreshQueue(DSLContext db) implements ReminderRefreshQueue {
    @Override
    public void add(BookingRepository.Filter bookings) {
        db.insertInto(REMINDER_REFRESH, REMINDER_REFRESH.BOOKING_ID)
                .select(db.select(BOOKING.ID).from(BOOKING).where(JooqBookingRepository.matches(bookings)))
                .execute();
    }

    @Override
    public List<UUID> peek(int limit) {
        return db.select(REMINDER_REFRESH.BOOKING_ID)
                .from(REMINDER_REFRESH)
                .limit(limit)
                .fetch(REMINDER_REFRESH.BOOKING_ID);
    }

    @Override
    public boolean remove(UUID bookingId) {
        return db.deleteFrom(REMINDER_REFRESH)
                        .where(REMINDER_REFRESH.BOOKING_ID.eq(bookingId))
                        .execute()
                > 0;
    }
}
