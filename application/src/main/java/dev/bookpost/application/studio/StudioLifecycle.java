package dev.bookpost.application.studio;

import dev.bookpost.application.studio.attendance.LateCancellations;
import dev.bookpost.application.studio.booking.BookingNotifications;
import dev.bookpost.application.studio.booking.Reminders;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.notice.StaffNotifications;
import dev.bookpost.application.studio.pass.PassCharges;
import dev.bookpost.application.studio.timetable.TeacherChangeEmails;
import dev.bookpost.application.studio.waitlist.WaitlistPriority;
import dev.bookpost.application.studio.waitlist.WaitlistPromotion;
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
