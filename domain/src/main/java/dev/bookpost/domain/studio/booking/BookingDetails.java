package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What series, passes and attendance record about a booking.
 *
 * @param offered the seat is held for someone from the waitlist who has not accepted it yet
 * @param waived staff excused a no-show or late cancellation, which returns the visit to the pass
 */
@NullMarked
public record BookingDetails(
        @Nullable UUID seriesId,
        @Nullable UUID passId,
        boolean offered,
        @Nullable Attendance attendance,
        boolean movedLate,
        boolean cancelledLate,
        boolean waived) {
    public static final BookingDetails NONE = new BookingDetails(null, null, false, null, false, false, false);
    public static final BookingDetails OFFER = new BookingDetails(null, null, true, null, false, false, false);

    public static BookingDetails ofSeries(UUID id) {
        return new BookingDetails(id, null, false, null, false, false, false);
    }

    public BookingDetails inSeries(UUID id) {
        return new BookingDetails(id, passId, offered, attendance, movedLate, cancelledLate, waived);
    }

    public BookingDetails withPass(@Nullable UUID id) {
        return new BookingDetails(seriesId, id, offered, attendance, movedLate, cancelledLate, waived);
    }

    public BookingDetails withAttendance(@Nullable Attendance mark) {
        return new BookingDetails(seriesId, passId, offered, mark, movedLate, cancelledLate, waived);
    }

    /** An excused visit has already gone back to its pass, so the new time must be charged again. */
    BookingDetails forNewTime() {
        return new BookingDetails(seriesId, waived ? null : passId, offered, null, movedLate, cancelledLate, false);
    }

    BookingDetails withoutOffer() {
        return new BookingDetails(seriesId, passId, false, attendance, movedLate, cancelledLate, waived);
    }

    public BookingDetails asMovedLate() {
        return new BookingDetails(seriesId, passId, offered, attendance, true, cancelledLate, waived);
    }

    public BookingDetails withoutLateMove() {
        return new BookingDetails(seriesId, passId, offered, attendance, false, cancelledLate, waived);
    }

    public BookingDetails asCancelledLate() {
        return new BookingDetails(seriesId, passId, offered, attendance, movedLate, true, waived);
    }

    public BookingDetails asWaived() {
        return new BookingDetails(seriesId, passId, offered, attendance, movedLate, cancelledLate, true);
    }

    /** Takes back the excuse, and charges this pass. */
    public BookingDetails chargedAgain(@Nullable UUID id) {
        return new BookingDetails(seriesId, id, offered, attendance, movedLate, cancelledLate, false);
    }

    public boolean canBeWaived() {
        return !waived && (cancelledLate || attendance == Attendance.NO_SHOW);
    }

    /** Lists the attendance and late changes in words, such as "No-show, Excused". */
    public String describe(Texts texts) {
        List<String> words = new ArrayList<>();
        if (attendance != null) {
            words.add(texts.get("attendance." + attendance));
        }
        if (movedLate) {
            words.add(texts.get("attendance.movedLate"));
        }
        if (cancelledLate) {
            words.add(texts.get("attendance.cancelledLate"));
        }
        if (waived) {
            words.add(texts.get("attendance.waived"));
        }
        return String.join(", ", words);
    }
}
