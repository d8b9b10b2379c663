package dev.bookpost.http.studio.pages.desk;

import dev.bookpost.application.studio.availability.NoShows;
import dev.bookpost.application.studio.desk.Rosters;
import dev.bookpost.application.studio.waitlist.Waitlists;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.changepolicy.Register;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.pass.PassLedger;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.http.studio.pages.ClassListLink;
import dev.bookpost.http.studio.pages.Form;
import dev.bookpost.http.studio.pages.LocalTimeField;
import dev.bookpost.http.studio.pages.Page;
import dev.bookpost.http.studio.pages.Reach;
import dev.bookpost.http.studio.pages.booking.BookingPages.Booked;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the page of a class or a period shows, and which forms it offers.
 *
 * @param closedBookings how many bookings are called off and have yet to be cancelled
 */
@NullMarked
public record ClassList(
        DeskForm desk,
        @Nullable Resource resource,
        Slot span,
        Rosters.Roster roster,
        int closedBookings,
        Rosters.Seating seating,
        List<Row> rows,
        List<Waitlists.WaitingMember> waiting,
        TeacherForm teacher) {
    /** A booking, and the pass that it is charged to. */
    public record Row(Booked booked, PassLedger.@Nullable Balance balance) {
        public boolean isRunningOut() {
            return balance != null
                    && balance.runningOut()
                    && booked.booking().state().isLive();
        }

        public String balanceText() {
            Page page = booked.page();
            if (balance == null) {
                return "";
            }
            Pass pass = balance.pass();
            return page.join(
                    pass.describe(page.texts(), page.today()),
                    pass.validUntil() == null || !isRunningOut()
                            ? ""
                            : page.text("until", booked.times().format("day.month", pass.validUntil())));
        }
    }

    public Form form() {
        return desk.form();
    }

    public String path() {
        return ClassListLink.path(resource == null ? null : resource.id(), span);
    }

    public String link() {
        return form().page().base() + path();
    }

    public Filter filter() {
        return Reach.of(resource == null ? null : resource.id(), span);
    }

    /** A period of all resources is opened from a closure of the studio, which covers all of it. */
    public boolean isCalledOff(Slot slot) {
        return resource == null || resource.isCalledOff(slot);
    }

    public String calledOffTitle() {
        boolean dropped = resource != null && resource.isClass() && closure().isEmpty();
        return form().page().text(dropped ? "group.dropped" : "group.closed");
    }

    public String headCount() {
        Page page = form().page();
        if (resource == null || !(isOneSession() || isOneTime())) {
            return page.join(page.text("schedule.count", roster.booked()), waitingText(waiting.size()));
        }
        int overlapping = roster.booked() - roster.atThisTime();
        long inLine =
                waiting.stream().filter(row -> row.entry().slot().equals(span)).count();
        return page.join(
                page.text(
                        "timetable.booked",
                        NoShows.headCount(roster.atThisTime(), seating.noShows(), resource.capacity()),
                        resource.capacity()),
                page.text("group.noShows", seating.noShows()),
                waitingText(inLine),
                seating.held() == 0 || closure().isPresent() ? "" : page.text("group.held", seating.held()),
                overlapping <= 0 ? "" : page.text("group.overlapping", overlapping));
    }

    private String waitingText(long people) {
        return people == 0 ? "" : form().page().text("waitlist.count", people);
    }

    /** Whether this is one session of a class, at its current time or an earlier one. */
    private boolean isOneSession() {
        return resource != null
                && resource.isClass()
                && (roster.atThisTime() > 0
                        || span.length().toMinutes() == resource.rules().shortestLength());
    }

    private boolean isOneTime() {
        return resource != null
                && !rows.isEmpty()
                && rows.stream().allMatch(row -> row.booked().booking().slot().equals(span));
    }

    /** Returns the closure that this whole period lies in. */
    public Optional<Closure> closure() {
        Studio studio = form().page().studio();
        return (resource == null
                        ? new ClosureLookup(studio.closures(), studio.zone())
                        : new ClosureLookup(
                                resource.rules().closures(), resource.rules().zone()))
                .covering(span);
    }

    /** Whether some of these bookings are at an old time of their class, so that they can be moved together. */
    public boolean wasRescheduled() {
        Page page = form().page();
        if (resource == null || !resource.isClass() || resource.archived() || !page.isForOperator()) {
            return false;
        }
        TimeRules rules = resource.rules();
        return rows.stream()
                        .map(row -> row.booked().booking())
                        .filter(booking -> booking.state().isLive())
                        .map(Booking::slot)
                        .distinct()
                        .anyMatch(slot ->
                                slot.start().isAfter(page.now()) && !rules.isScheduled(slot) && !rules.isClosed(slot))
                && !page.useCases()
                        .classMoves()
                        .list(page.member().orElseThrow(), resource.id())
                        .isEmpty();
    }

    /** Names the sessions that hold seats for these bookings, or returns an empty string. It reads the database if the class has moved. */
    public String newTimeText() {
        if (resource == null) {
            return "";
        }
        Page page = form().page();
        List<Booking> bookings =
                rows.stream().map(row -> row.booked().booking()).toList();
        String times = page.useCases().classMoves().newTimes(page.member().orElseThrow(), resource, bookings).stream()
                .map(page.times(resource.rules().zone())::dayAndClock)
                .collect(Collectors.joining(" / "));
        return times.isEmpty() ? "" : page.text("group.moved", times);
    }

    /** Whether the page shows exactly one date of one resource that the visitor can still change. */
    public boolean isOpenLesson() {
        return resource != null
                && !resource.archived()
                && form().page().runsDesk()
                && resource.rules()
                        .objectionTo(span, form().page().now(), BookingWindow.OVERRIDDEN)
                        .isEmpty();
    }

    public boolean isOver() {
        return !span.end().isAfter(form().page().now());
    }

    private List<Booking> sessionBookings() {
        return rows.stream()
                .map(row -> row.booked().booking())
                .filter(booking -> booking.slot().equals(span))
                .toList();
    }

    /** Whether a closure has cancelled this time. One that was added after the class had taken place has not. */
    public boolean isCancelled() {
        return closure().isPresent() && closedBookings == 0 && !tookPlace();
    }

    /** Whether the visitor runs the desk, and this is one session that has ended. */
    private boolean showsRegister() {
        return resource != null
                && form().page().runsDesk()
                && isOver()
                && Register.isSession(resource, span, sessionBookings());
    }

    private boolean isRegisterOpen() {
        return showsRegister()
                && Register.isOpenForCorrections(span, form().page().now());
    }

    public boolean isRegisterClosed() {
        return showsRegister() && !isRegisterOpen();
    }

    /** Whether the visitor can still add someone who came. */
    public boolean takesAttendees() {
        return resource != null
                && isRegisterOpen()
                && Register.mayHaveTakenPlace(
                        resource, span, sessionBookings(), form().page().now());
    }

    /** A correction that was refused comes back with what was typed, although it can no longer be made. */
    private boolean wasRefused(String action) {
        return resource != null
                && isOver()
                && form().page().runsDesk()
                && form().refusal() != null
                && form().typed("action").equals(action);
    }

    public boolean offersAdding() {
        return isOpenLesson() || takesAttendees() || wasRefused("add");
    }

    /** A closure that was added after the session has not returned the visit of a late cancellation, so that needs the form too. */
    public boolean offersRecordingNotHeld() {
        return wasRefused("")
                || (isRegisterOpen()
                        && (tookPlace() || sessionBookings().stream().anyMatch(Register::isChargedAsLate)));
    }

    private boolean tookPlace() {
        return resource != null
                && Register.tookPlace(
                        resource, span, sessionBookings(), form().page().now());
    }

    public boolean hasAttendees() {
        return sessionBookings().stream()
                .anyMatch(booking -> booking.state().isLive() && ChangePolicy.isAttended(booking));
    }

    /** Returns the key of the text on the button that adds someone. */
    public String addKey() {
        if (isOver()) {
            return "group.add.present";
        }
        return seating.isFull() ? "waitlist.add" : "group.add";
    }

    public boolean canCancel() {
        return isOpenLesson()
                || (roster.ahead() > closedBookings && form().page().runsDesk());
    }

    public boolean includesSingleVisit() {
        return resource != null && resource.requirements().pass() && !seating.isFull() && !form().has("weekly");
    }

    /** Whether there is a seat, or else an open waitlist. */
    public boolean takesNames() {
        return !seating.isFull()
                || (resource != null
                        && resource.rules()
                                .objectionTo(span, form().page().now())
                                .isEmpty());
    }

    public boolean addsToWaitlist() {
        return seating.isFull() && !form().has("weekly") && !isOver();
    }

    public String startValue() {
        return new LocalTimeField("start", form().page().studio().zone()).write(span.start());
    }
}
