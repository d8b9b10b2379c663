package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.attendance.AttendanceRegister;
import dev.bookpost.application.studio.bookingfacts.BookingView;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Pages;
import dev.bookpost.http.studio.pages.SavedValues;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The buttons that record whether a member came, on a booking's page and in a class's list. */
@NullMarked
public final class AttendanceForm {

    private AttendanceForm() {}

    public static SavedValues saved(Page page, Booking booking) {
        Attendance mark = booking.details().attendance();
        return new SavedValues(page, "attendance-" + booking.id())
                .choice(
                        "mark",
                        page.text("attendance"),
                        List.of(mark == null ? "clear" : mark.name()),
                        mark == null ? "" : page.text("attendance." + mark));
    }

    /** Handles the attendance buttons, which the booking page has too. */
    public static Booking submit(Pages pages, Form form, UUID id) {
        AttendanceRegister register = pages.useCases().attendance();
        Member actor = pages.member(form.page());
        Consumer<Booking> check = present -> saved(form.page(), present).requireSeen(form);
        BookingView marked = switch (form.typed("mark")) {
            case "PRESENT", "NO_SHOW" -> register.mark(actor, id, Attendance.valueOf(form.typed("mark")), check);
            case "clear" -> register.mark(actor, id, null, check);
            case "waive" -> register.waive(actor, id);
            default -> throw new Refusal(Code.INVALID_REQUEST);
        };
        return marked.booking();
    }
}
