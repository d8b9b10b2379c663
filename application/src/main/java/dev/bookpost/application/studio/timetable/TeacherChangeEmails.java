package dev.bookpost.application.studio.timetable;

import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingListener;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.Notice;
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
