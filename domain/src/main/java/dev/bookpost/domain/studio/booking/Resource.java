package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.hours.BackToBack;
import dev.bookpost.domain.studio.hours.Closure;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.text.Localized;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Something that can be booked.
 *
 * @param section the heading under which it is listed
 * @param capacity bookings at the same time
 * @param freeCancelHours later cancellations are allowed, but recorded as late
 * @param holdTime how long a booking waits for its approval
 * @param reminderLead how long before a booking its reminder leaves; zero: there is none
 * @param archived nothing new can be booked
 * @param maxPerMember live bookings; 0: any number
 * @param ownRules without the closures of the studio
 */
public record Resource(
        UUID id, Studio studio, Localized name, Localized section, Localized description, Localized location,
        int capacity, int freeCancelHours, Approval approval, Duration holdTime, Duration reminderLead,
        boolean archived, int maxPerMember, TimeRules ownRules,
        Requirements requirements) {

    /** Whether a booking is confirmed at once, or waits for an operator. */
    public enum Approval { AUTOMATIC, MANUAL }

    public TimeRules rules() {
        return ownRules.withClosures(studio.closures());
    }

    /** As this person can book it: staff need no notice, for they book for people who telephone. */
    public Resource openTo(Member actor) {
        return actor.role() == Role.MEMBER ? this : with(ownRules.withoutNotice());
    }

    /** As the front desk can book it, without notice period and horizon. */
    public Resource atFrontDesk() {
        return with(ownRules.withoutWindow());
    }

    /** Adds a closure for the period, unless one covers it already. */
    public Resource closedDuring(Slot period, Instant now) {
        Closure closure = Closure.covering(period, ownRules.zone());
        if (rules().isClosedThroughout(closure.from(), closure.to())) {
            return this;
        }
        List<Closure> all = ownRules.withClosures(List.of(closure)).closures();
        return with(ownRules.withOnlyClosures(Closure.withinLimit(all, ownRules.zone(), now)));
    }

    /** Leaves out the studio's closures too. */
    public Resource withoutClosures() {
        Studio open = new Studio(studio.name(), studio.intro(), studio.address(), studio.phone(), studio.privacyUrl(),
                studio.zone(), List.of(), studio.brand());
        return withStudio(open).with(ownRules.withOnlyClosures(List.of()));
    }

    public Resource withStudio(Studio other) {
        return new Resource(
                id, other, name, section, description, location, capacity, freeCancelHours, approval, holdTime,
                reminderLead, archived, maxPerMember, ownRules, requirements);
    }

    private Resource with(TimeRules rules) {
        return new Resource(
                id, studio, name, section, description, location, capacity, freeCancelHours, approval, holdTime,
                reminderLead, archived, maxPerMember, rules, requirements);
    }

    /** The same resource with the cancellation deadline of an earlier booking. */
    public Resource withFreeCancelHours(int hours) {
        return new Resource(
                id, studio, name, section, description, location, capacity, hours, approval, holdTime,
                reminderLead, archived, maxPerMember, ownRules, requirements);
    }

    public Instant freeCancelUntil(Slot slot) {
        return slot.start().minus(Duration.ofHours(freeCancelHours));
    }

    /** A booking that was moved late does not get a new deadline. */
    public Instant freeCancelUntil(Booking booking) {
        return booking.details().movedLate() ? booking.createdAt() : freeCancelUntil(booking.slot());
    }

    /** Whether cancelling or moving this booking now is late by this deadline, regardless of the booking's terms. */
    public boolean isLateToChange(Booking booking, Instant now) {
        boolean confirmed = booking.state().status() == BookingState.Status.CONFIRMED;
        return booking.details().movedLate() || confirmed && now.isAfter(freeCancelUntil(booking.slot()));
    }

    /** A class has several seats, opening hours and a single length. */
    public boolean isClass() {
        return capacity > 1 && ownRules.lengths().size() == 1 && !ownRules.hours().isAlwaysOpen();
    }

    /** Whether staff have made this class a course. The previous release can save one without its days, and then it is none. */
    public boolean isCourse() {
        return ownRules.course() && isClass() && ownRules.days().first() != null && ownRules.days().last() != null;
    }

    /** Returns the times of the shortest length on a day, whether or not they can still be booked. */
    public List<Slot> scheduledOn(LocalDate day) {
        return archived ? List.of() : rules().scheduledOn(day);
    }

    /** Returns the time of the shortest length that starts at this moment. */
    public Slot sessionAt(Instant start) {
        return ownRules.slotAt(start, ownRules.shortestLength());
    }

    /** Whether the timetable has a session with this start, regardless of closures. */
    public boolean hasSessionAt(Instant start) {
        return ownRules.isScheduled(sessionAt(start)) && !new BackToBack(ownRules).isMidSession(start);
    }

    /** Whether a booked time will not take place: it is closed, or its class is archived or no longer meets then. */
    public boolean isCalledOff(Slot slot) {
        return rules().isClosed(slot) || isClass()
                && (archived || !ownRules.isScheduled(slot) && !hasSessionAt(slot.start()));
    }

    /** Like {@link #isCalledOff(Slot)}, but today's timetable says nothing about a session that began before a moment. */
    public boolean isCalledOff(Slot slot, Instant timetableSince) {
        return slot.start().isBefore(timetableSince) ? rules().isClosed(slot) : isCalledOff(slot);
    }

    /** Removes the closure that cancels exactly this period, if there is one. */
    public Resource reopened(Slot period) {
        Closure exact = Closure.covering(period, ownRules.zone());
        return with(ownRules.withOnlyClosures(ownRules.closures().stream()
                .filter(closure -> !closure.from().equals(exact.from()) || closure.to().isAfter(exact.to()))
                .toList()));
    }

    /** Returns the location and, unless that already names or translates it, the room. Either may be missing. */
    public String place(Locale locale) {
        String where = location.in(locale);
        String room = requirements.room();
        Pattern wholeName = Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(room) + "(?!\\w)");
        boolean isSameName = location.byLanguage().values().stream().anyMatch(room::equalsIgnoreCase);
        if (room.isEmpty() || isSameName || wholeName.matcher(where).find()) {
            return where;
        }
        return where.isEmpty() ? room : where + " · " + room;
    }
}
