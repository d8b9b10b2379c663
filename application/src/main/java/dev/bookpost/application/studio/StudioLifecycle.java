package dev.bookpost.application.studio;

import dev.bookpost.application.attendance.LateCancellations;
import dev.bookpost.application.booking.BookingLifecycle;
import dev.bookpost.application.booking.BookingNotifications;
import dev.bookpost.application.booking.Reminders;
import dev.bookpost.application.notice.StaffNotifications;
import dev.bookpost.application.pass.PassCharges;
import dev.bookpost.application.timetable.TeacherChangeEmails;
import dev.bookpost.application.waitlist.WaitlistPriority;
import dev.bookpost.application.waitlist.WaitlistPromotion;
import java.time.Clock;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The booking listeners of a complete studio, in the order in which they run. */
@NullMarked
public final class StudioLifecycle {
    private StudioLifecycle() {}
    /** The waitlist comes last, because a promotion is a new booking that runs all the listeners again. */
    public static BookingLifecycle create(BookingNotifications notifications, Reminders reminders, Clock clock) {
        return new BookingLifecycle(
                List.of(
                        new LateCancellations(),
                        new PassCharges(),
                        new WaitlistPriority(),
                        new TeacherChangeEmails(),
                        notifications,
                        reminders,
                        new StaffNotifications(notifications),
                        new WaitlistPromotion(clock)),
                clock);
    }
}
