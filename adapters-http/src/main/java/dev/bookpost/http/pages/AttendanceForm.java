package dev.bookpost.http.pages;

import dev.bookpost.application.attendance.AttendanceRegister;
import dev.bookpost.application.booking.internal.BookingView;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Refusal.Code;
import dev.bookpost.domain.booking.Attendance;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.member.Member;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The buttons that record whether a member came, on a booking's page and in a class's list. */
@NullMarked
final class AttendanceForm {

    private AttendanceForm() {}

    /** Handles the attendance buttons, which the booking page has too. */
    static Booking submit(Pages pages, Form form, UUID id) {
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
