package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.booking.MoveOptions;
import dev.bookpost.application.studio.bookingfacts.OwnCourse;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.SavedValues;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The time that a form showed for the booking that it cancels, moves or extends. Someone else may have moved the booking since. */
@NullMarked
public record BookedTime(Form form, Booking booking, Resource resource) {
    public static BookedTime of(BookingPages.Booked booked) {
        return new BookedTime(booked.form(), booked.booking(), booked.resource());
    }

    public SavedValues saved() {
        Page page = form.page();
        Slot slot = booking.slot();
        String text = page.dayAndSpan(page.times(resource.rules().zone()), slot);
        return new SavedValues(page, "time")
                .choice("time", page.text("seen.time"), List.of(slot.start() + "/" + slot.end()), text);
    }

    /** Adds her other dates in a course, which the form that cancels can cancel too. */
    public SavedValues savedWith(Optional<OwnCourse> course) {
        Page page = form.page();
        List<Instant> starts = course.stream()
                .flatMap(own -> own.bookings().stream())
                .filter(date -> !date.id().equals(booking.id()) && !date.isRunning(page.now()))
                .map(date -> date.slot().start())
                .toList();
        String text = starts.stream()
                .map(start -> page.times(resource.rules().zone()).nearDay(start, page.now()))
                .collect(Collectors.joining(", "));
        return saved().choice(
                        "dates",
                        page.text("seen.dates"),
                        starts.stream().map(Instant::toString).toList(),
                        text);
    }

    /** Refuses to cancel several dates if this one's time or her other dates have changed. Call it under the lock. */
    void requireSeenWith(Optional<OwnCourse> course) {
        try {
            savedWith(course).requireSeen(form);
        } catch (Refusal outdated) {
            // A booking that is already cancelled has no form that could list the changes.
            throw booking.state().isLive() ? outdated : new Refusal(Refusal.Code.PRECONDITION_FAILED);
        }
    }

    /** Refuses the form if the time has changed. Returns the revision that the booking must still have under its lock, or null for any. */
    @Nullable
    Integer requireSeen() {
        if (!form.has("seen") || !booking.state().isLive()) {
            return null;
        }
        saved().requireSeen(form);
        return booking.revision();
    }

    /** Returns the options of a move. One to the time that the booking already has overwrites nothing. */
    MoveOptions moveTo(Slot slot, ChangeConsent consent) {
        return new MoveOptions(
                BookingWindow.ENFORCED, slot.equals(booking.slot()) ? null : requireSeen(), true, consent);
    }
}
