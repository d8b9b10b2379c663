package dev.bookpost.http.pages;

import dev.bookpost.application.booking.internal.NoShows;
import dev.bookpost.application.timetable.internal.Rosters;
import dev.bookpost.application.waitlist.Waitlists;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.BookingWindow;
import dev.bookpost.domain.booking.Closure;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.booking.Studio;
import dev.bookpost.domain.booking.TimeRules;
import dev.bookpost.domain.pass.Pass;
import dev.bookpost.domain.pass.PassLedger;
import dev.bookpost.domain.studio.internal.ChangePolicy;
import dev.bookpost.domain.studio.internal.Register;
import dev.bookpost.http.pages.BookingPages.Booked;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the page of a class or a period shows, and which forms it offers.
 *
 * @param closedBookings how many bookings are called off and have yet to be cancelled
 */
@NullMarked
record ClassList(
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
    record Row(Booked booked, PassLedger.@Nullable Balance balance) {
        boolean isRunningOut() {
            return balance != null
                    && balance.runningOut()
                    && booked.booking().state().isLive();
        }

        String balanceText() {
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

    Form form() {
        return desk.form();
    }

    String path() {
        return ClassListLink.path(resource == null ? null : resource.id(), span);
    }

    String link() {
        return form().page().base() + path();
    }

    Filter filter() {
        return Reach.of(resource == null ? null : resource.id(), span);
    }

    /** A period of all resources is opened from a closure of the studio, which covers all of it. */
    boolean isCalledOff(Slot slot) {
        return resource == null || resource.isCalledOff(slot);
    }

    String calledOffTitle() {
        boolean dropped = resource != null && resource.isClass() && closure().isEmpty();
        return form().page().text(dropped ? "group.dropped" : "group.closed");
    }

    String headCount() {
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
    Optional<Closure> closure() {
        Studio studio = form().page().studio();
        return (resource == null
                        ? new ClosureLookup(studio.closures(), studio.zone())
                        : new ClosureLookup(
                                resource.rules().closures(), resource.rules().zone()))
                .covering(span);
    }

    /** Whether some of these bookings are at an old time of their class, so that they can be moved together. */
    boolean wasRescheduled() {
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

    /** Whether the page shows exactly one date of one resource that the visitor can still change. */
    boolean isOpenLesson() {
        return resource != null
                && !resource.archived()
                && form().page().runsDesk()
                && resource.rules()
                        .objectionTo(span, form().page().now(), BookingWindow.OVERRIDDEN)
                        .isEmpty();
    }

    boolean isOver() {
        return !span.end().isAfter(form().page().now());
    }

    private List<Booking> sessionBookings() {
        return rows.stream()
                .map(row -> row.booked().booking())
                .filter(booking -> booking.slot().equals(span))
                .toList();
    }

    /** Whether a closure has cancelled this time. One that was added after the class had taken place has not. */
    boolean isCancelled() {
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

    boolean isRegisterClosed() {
        return showsRegister() && !isRegisterOpen();
    }

    /** Whether the visitor can still add someone who came. */
    boolean takesAttendees() {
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

    boolean offersAdding() {
        return isOpenLesson() || takesAttendees() || wasRefused("add");
    }

    /** A closure that was added after the session has not returned the visit of a late cancellation, so that needs the form too. */
    boolean offersRecordingNotHeld() {
        return wasRefused("")
                || (isRegisterOpen()
                        && (tookPlace() || sessionBookings().stream().anyMatch(Register::isChargedAsLate)));
    }

    private boolean tookPlace() {
        return resource != null
                && Register.tookPlace(
                        resource, span, sessionBookings(), form().page().now());
    }

    boolean hasAttendees() {
        return sessionBookings().stream()
                .anyMatch(booking -> booking.state().isLive() && ChangePolicy.isAttended(booking));
    }

    /** Returns the key of the text on the button that adds someone. */
    String addKey() {
        if (isOver()) {
            return "group.add.present";
        }
        return seating.isFull() ? "waitlist.add" : "group.add";
    }

    boolean canCancel() {
        return isOpenLesson()
                || (roster.ahead() > closedBookings && form().page().runsDesk());
    }

    boolean includesSingleVisit() {
        return resource != null && resource.requirements().pass() && !seating.isFull() && !form().has("weekly");
    }

    /** Whether there is a seat, or else an open waitlist. */
    boolean takesNames() {
        return !seating.isFull()
                || (resource != null
                        && resource.rules()
                                .objectionTo(span, form().page().now())
                                .isEmpty());
    }

    boolean addsToWaitlist() {
        return seating.isFull() && !form().has("weekly") && !isOver();
    }

    String startValue() {
        return new LocalTimeField("start", form().page().studio().zone()).write(span.start());
    }
}
