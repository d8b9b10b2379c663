package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.Bookings.Wish;
import dev.bookpost.application.studio.course.CourseDates;
import dev.bookpost.application.studio.course.CourseDates.CourseDate;
import dev.bookpost.application.studio.course.CourseDates.Status;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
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
 * The list of a course's dates, and the button that books the available ones. The button sends the dates that the page showed, so a
 * member never gets fewer than it promised.
 */
@NullMarked
public record CourseOffer(CourseView view, CourseDates checked) {
    public static final String FIELD = "course";

    /** Books the dates of a pressed button, and returns the path of the page that shows them. */
    static String book(Form form, Member member, Wish wish) {
        UseCases useCases = form.page().useCases();
        Booking first = useCases.courses().book(member, wish.resourceId(), wish.slot(), datesIn(form), wish.note());
        if (!member.role().runsDesk() && useCases.approvals().waitsForAddress(member)) {
            return "/bookings/" + first.id();
        }
        return first.awaitsDecision() ? "/bookings?done=courseRequested" : "/bookings?done=course";
    }

    private static Set<LocalDate> datesIn(Form form) {
        try {
            return Stream.of(form.typed(FIELD).split(",")).map(Typed::day).collect(Collectors.toSet());
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new Refusal(Refusal.Code.INVALID_REQUEST);
        }
    }

    public List<CourseDate> dates() {
        return checked.dates();
    }

    /** Returns the dates that the visitor does not have. */
    public List<CourseDate> others() {
        return dates().stream().filter(date -> date.status() != Status.OWN).toList();
    }

    /** There is no button if it would do the same as the form's own, or if she has pressed it and has yet to confirm her address. */
    public boolean hasButton() {
        return !checked.awaitsAddress() && hasOtherDates();
    }

    /** Says what stands between the visitor and the available dates, or returns an empty string. */
    public String addressText() {
        if (checked.awaitsAddress() && hasOtherDates()) {
            return page().text("course.awaited");
        }
        boolean mayWait = page().member().isEmpty()
                ? page().useCases().approvals().confirmedEmailOnly()
                : Unconfirmed.visitorOf(page()).isPresent();
        return mayWait && hasButton() ? page().text("course.unconfirmed") : "";
    }

    private boolean hasOtherDates() {
        return available().stream()
                .anyMatch(slot -> !slot.start().equals(view.session().start()));
    }

    public List<Slot> available() {
        return checked.with(Status.AVAILABLE);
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
        int own = checked.with(Status.OWN).size();
        if (available + own < dates().size()) {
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
}
