package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.attendance.AttendanceRegister;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Pages;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The buttons that record whether a member came, on a booking's page and in a class's list. */
@NullMarked
public final class AttendanceForm {

    private AttendanceForm() {}

    /** Handles the attendance buttons, which the booking page has too. */
    public static Booking submit(Pages pages, Form form, UUID id) {
        AttendanceRegister register = pages.useCases().attendance();
        Member actor = pages.member(form.page());
        BookingView marked = switch (form.typed("mark")) {
            case "PRESENT", "NO_SHOW" -> register.mark(actor, id, Attendance.valueOf(form.typed("mark")));
            case "clear" -> register.mark(actor, id, null);
            case "waive" -> register.waive(actor, id);
            default -> throw new Refusal(Code.INVALID_REQUEST);
        };
        return marked.booking();
    }
}
