package dev.bookpost.application.studio.notice;

import dev.bookpost.application.studio.booking.BookingNotifications;
import dev.bookpost.application.studio.emails.BookingEmails;
import dev.bookpost.application.studio.lifecycle.BookingEvent;
import dev.bookpost.application.studio.lifecycle.BookingListener;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.notice.NotificationTopic;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Emails the staff who subscribed to a topic. It costs a booking one query when nobody has. */
@NullMarked
public record StaffNotifications(BookingNotifications standard) implements BookingListener {
    @Override
    public void on(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        if (event instanceof BookingEvent.Moved moved) {
            if (booking.details().movedLate() && !moved.before().details().movedLate()) {
                send(NotificationTopic.LATE_CANCELLATIONS, Notice.STAFF_LATE_MOVE, moved.before(), locks);
            }
        } else if (booking.state().status() == Status.CONFIRMED
                && booking.isAhead(locks.lifecycle().now())
                && !locks.facts().subscribers(NotificationTopic.BOOKINGS).isEmpty()
                && !continuesSeries(booking, locks)) {
            send(NotificationTopic.BOOKINGS, Notice.STAFF_BOOKING, booking, locks);
        } else if (booking.details().cancelledLate() && !booking.details().waived()) {
            send(NotificationTopic.LATE_CANCELLATIONS, Notice.STAFF_LATE_CANCELLATION, booking, locks);
        }
        if (needsApprovalRequest(event, locks)) {
            requestApproval(List.of(booking), locks);
        }
    }

    private static boolean needsApprovalRequest(BookingEvent event, BookingLocks locks) {
        Booking booking = event.booking();
        boolean coveredElsewhere = switch (event) {
            case BookingEvent.Created created -> created.booking().details().seriesId() != null;
            case BookingEvent.StatusChanged changed -> !changed.notifyMember();
            default -> locks.notes().isMoveSummarized(booking.id());
        };
        return booking.state().status() == Status.PENDING && !booking.details().offered() && !coveredElsewhere;
    }

    @Override
    public void onSeriesRequested(List<Booking> dates, BookingLocks locks) {
        requestApproval(dates, locks);
    }
    /** Staff hear about a series once, with its first date. */
    private static boolean continuesSeries(Booking booking, BookingLocks locks) {
        UUID series = booking.details().seriesId();
        return series != null
                && locks.tx().bookings().findAhead(booking.memberId(), booking.createdAt()).stream()
                        .anyMatch(other -> series.equals(other.details().seriesId())
                                && other.slot().start().isBefore(booking.slot().start()));
    }

    private static void send(NotificationTopic topic, String kind, Booking booking, BookingLocks locks) {
        for (Member staff : locks.facts().subscribers(topic)) {
            Notice.Draft.about(kind, booking, locks.resource(booking.resourceId()))
                    .send(
                            locks.tx().outbox(),
                            staff,
                            locks.member(booking.memberId()).name());
        }
    }

    private void requestApproval(List<Booking> dates, BookingLocks locks) {
        Booking booking = dates.getFirst();
        Member member = locks.member(booking.memberId());
        if (standard.waitsForAddress(member) && !locks.facts().isVouchedFor(booking)) {
            return;
        }
        Resource resource = locks.resource(booking.resourceId());
        for (Member staff : locks.facts().subscribers(NotificationTopic.APPROVAL_REQUESTS)) {
            if (!staff.email().equals(standard.operators())) {
                new BookingEmails(locks.facts())
                        .requestApproval(dates, resource, member, staff.email(), staff.locale());
            }
        }
    }
}
