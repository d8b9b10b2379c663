package dev.bookpost.http.studio.pages.booking;

import dev.bookpost.application.studio.bookingfacts.OwnCourse;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.http.studio.pages.Look;
import dev.bookpost.http.studio.pages.booking.BookingPages.Booked;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** What the pages of one booking say about all its member's dates in that course. */
@NullMarked
public record OwnCourseView(Booked booked, OwnCourse course) {
    /** Returns nothing unless the booking is in a course. It then reads the database. */
    public static Optional<OwnCourseView> of(Booked booked) {
        return booked.page()
                .useCases()
                .courses()
                .own(booked.booking(), booked.resource())
                .map(course -> new OwnCourseView(booked, course));
    }

    /** Whether she has a date besides this one. */
    public boolean hasOthers() {
        return course.bookings().stream().anyMatch(this::isOther);
    }

    public boolean isOther(Booking date) {
        return !date.id().equals(booked.booking().id());
    }

    /** Returns how a date of the list is shown. */
    public Look look(Booking date) {
        return isOther(date) ? Look.of(date, booked.resource(), booked.page().now(), () -> false) : booked.look();
    }

    /** Returns the dates that can be cancelled together with this one. */
    public List<Booking> later() {
        return course.from(booked.booking(), booked.page().now()).stream()
                .filter(this::isOther)
                .toList();
    }

    public String laterText() {
        return booked.page().text("course.cancel", days(later()));
    }

    /** Whether the form asks to cancel several dates that are all she has left. */
    public boolean isLeaving() {
        List<Booking> dates = notStarted();
        return booked.form().has("following") && dates.size() > 1 && !isOther(dates.getFirst());
    }

    public String leavingText() {
        return booked.page().text("course.leave.dates", notStarted().size(), days(notStarted()));
    }

    private String days(List<Booking> dates) {
        return dates.stream()
                .map(date -> booked.times()
                        .nearDay(date.slot().start(), booked.page().now()))
                .collect(Collectors.joining(", "));
    }

    private List<Booking> notStarted() {
        return course.bookings().stream()
                .filter(date -> !date.isRunning(booked.page().now()))
                .toList();
    }

    /** Returns the page that cancels all her dates that have not started, unless she has only one. */
    public Optional<String> leaveLink() {
        List<Booking> dates = notStarted();
        return dates.size() > 1 && (booked.isOwn() || booked.page().runsDesk())
                ? Optional.of(
                        booked.page().base() + "/bookings/" + dates.getFirst().id() + "/cancel?following=1")
                : Optional.empty();
    }
}
