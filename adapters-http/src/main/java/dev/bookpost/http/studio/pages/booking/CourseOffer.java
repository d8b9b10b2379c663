package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.application.studio.lifecycle.Seats.SeatRequest;
import dev.bookpost.application.studio.series.CourseDates.CourseDate;
import dev.bookpost.application.studio.series.CourseDates.Status;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Typed;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Unconfirmed;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The list of a course's dates, and the button that books the available ones as a series. The button sends the dates that the page showed,
 * so a member never gets fewer than it promised.
 */
@NullMarked
public record CourseOffer(CourseView view, List<CourseDate> dates) {

    public static final String FIELD = "course";

    /** Books the dates of a pressed button, and returns the path of the page that shows them. */
    static String book(Form form, Member member, Wish wish) {
        SeatRequest first =
                new SeatRequest(member, member.id(), wish.resourceId(), wish.slot(), BookingWindow.ENFORCED);
        List<Booking> booked = form.page().useCases().series().bookDates(first, datesIn(form), wish.note());
        return "/bookings" + SeriesPage.done(booked.getFirst());
    }

    private static Set<LocalDate> datesIn(Form form) {
        try {
            return Stream.of(form.typed(FIELD).split(",")).map(Typed::day).collect(Collectors.toSet());
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new Refusal(Refusal.Code.INVALID_REQUEST);
        }
    }

    boolean isComplete() {
        return with(Status.OWN).size() == dates.size();
    }

    /** There is no button if it would do the same as the form's own. */
    public boolean hasButton() {
        return page().member().isPresent() && !needsConfirmation() && hasOtherDates();
    }

    public boolean needsConfirmation() {
        return Unconfirmed.visitorOf(page()).isPresent();
    }

    public boolean hasOtherDates() {
        return available().stream()
                .anyMatch(slot -> !slot.start().equals(view.session().start()));
    }

    public List<Slot> available() {
        return with(Status.AVAILABLE);
    }

    public String buttonValue() {
        return available().stream().map(view::day).map(LocalDate::toString).collect(Collectors.joining(","));
    }

    public String buttonText() {
        return page().text(
                        "book." + resource().approval(),
                        page().text(buttonKey(), available().size()));
    }

    private String buttonKey() {
        int available = available().size();
        int own = with(Status.OWN).size();
        if (available + own < dates.size()) {
            return "course.available";
        }
        if (own > 0) {
            return "course.others";
        }
        return available == view.course().datesLike(view.session()).size() ? "course.all" : "course.remaining";
    }

    public String statusText(CourseDate date) {
        return page().text(
                        "course." + date.status(),
                        view.times().moment(resource().rules().opensAt(date.slot()), page().now()));
    }

    /** The form of a full date offers its waitlist itself. */
    public boolean linksToWaitlist(CourseDate date) {
        return date.status() == Status.FULL
                && !date.slot().start().equals(view.session().start());
    }

    public String tone(CourseDate date) {
        return switch (date.status()) {
            case AVAILABLE -> "soft";
            case OWN -> "state ok";
            default -> "state wait";
        };
    }

    public Resource resource() {
        return view.course().resource();
    }

    public Page page() {
        return view.page();
    }

    private List<Slot> with(Status status) {
        return dates.stream()
                .filter(date -> date.status() == status)
                .map(CourseDate::slot)
                .toList();
    }
}
