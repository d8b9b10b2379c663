package dev.bookpost.domain.studio.notice;

import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.outbox.store.Outbox;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The payload of an email about a waitlist, a series or a substitute, or of a notification to staff.
 *
 * @param slots the times that it is about; the first is the headline
 * @param detail the one value that this kind's text mentions, such as a teacher's name
 * @param path where the button leads
 * @param statusFixedAt when it was decided; earlier releases left it out for most kinds
 */
@NullMarked
public record Notice(
        Studio.Letterhead studio,
        String resource,
        ZoneId zone,
        List<Slot> slots,
        String detail,
        String path,
        @Nullable Instant statusFixedAt) {
    public static final String WAITLIST_OFFER = "waitlist-offer";
    public static final String WAITLIST_ENDED = "waitlist-ended";
    public static final String SERIES_BOOKED = "series-booked";
    public static final String SERIES_REQUESTED = "series-requested";
    public static final String SERIES_CANCELLED = "series-cancelled";
    public static final String TEACHER_CHANGED = "teacher-changed";
    public static final String STAFF_BOOKING = "staff-booking";
    public static final String STAFF_LATE_CANCELLATION = "staff-late-cancellation";
    public static final String STAFF_LATE_MOVE = "staff-late-move";
    /** A notice that has no recipient yet. The reference is a booking or member, so that erasure finds the email. */
    public record Draft(
            String kind,
            UUID reference,
            Resource resource,
            List<Slot> slots,
            String path,
            @Nullable Instant statusFixedAt) {

        public static Draft about(String kind, Booking booking, Resource resource) {
            return new Draft(
                    kind,
                    booking.id(),
                    resource,
                    List.of(booking.slot()),
                    "/bookings/" + booking.id(),
                    booking.state().fixedAt());
        }
        /** Queues the email, unless the recipient has no address. */
        public void send(Outbox outbox, Member recipient, String detail) {
            send(outbox, recipient, detail, null);
        }

        /** Queues the email in a group, in which emails are sent in order and supersede earlier ones. */
        public void send(Outbox outbox, Member recipient, String detail, @Nullable String group) {
            if (!recipient.hasEmail()) {
                return;
            }
            Locale locale = recipient.locale();
            Notice notice = new Notice(
                    resource.studio().letterhead(locale),
                    resource.name().in(locale),
                    resource.rules().zone(),
                    slots,
                    detail,
                    path,
                    statusFixedAt);

            outbox.add(new NewMail(
                    kind,
                    reference,
                    group,
                    recipient.email(),
                    locale,
                    notice,
                    null,
                    slots.getLast().end()));
        }
    }
}
