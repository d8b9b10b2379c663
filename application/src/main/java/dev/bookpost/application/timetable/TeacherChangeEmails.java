package dev.bookpost.application.timetable;

import dev.bookpost.application.booking.BookingEvent;
import dev.bookpost.application.booking.BookingListener;
import dev.bookpost.application.booking.BookingLocks;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.notice.Notice;
import dev.bookpost.domain.studio.internal.CallRepository.Change;
import dev.bookpost.domain.studio.internal.CallRepository.Topic;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Tells a member about a substitute, unless the booking is moved or cancelled before the email is sent. */
@NullMarked
public record TeacherChangeEmails() implements BookingListener {

    /** These emails have their own group, so that they do not supersede the booking's confirmation. */
    static void send(BookingLocks locks, Booking booking, String teacher, Instant now) {
        String group = Notice.TEACHER_CHANGED + ":" + booking.id();
        new Notice.Draft(
                        Notice.TEACHER_CHANGED,
                        booking.id(),
                        locks.resource(booking.resourceId()),
                        List.of(booking.slot()),
                        "/bookings/" + booking.id(),
                        now)
                .send(locks.tx().outbox(), locks.member(booking.memberId()), teacher, group);
        locks.tx()
                .calls()
                .follow(locks.member(booking.memberId()), booking.id(), List.of(Change.of(Topic.TEACHER, booking)));
    }

    @Override
    public void on(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        boolean outdated = !booking.state().isLive()
                || (event instanceof BookingEvent.Moved moved
                        && !moved.before().slot().start().equals(booking.slot().start()));
        if (outdated && locks.resource(booking.resourceId()).requirements().isShared()) {
            locks.tx().outbox().withdraw(Notice.TEACHER_CHANGED, booking.id());
        }
    }
}
