package dev.bookpost.http.studio.pages;

import dev.bookpost.application.studio.member.Newcomers;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistRequestRepository.WaitlistRequest;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds the page on which a member continues after following an emailed link. */
@NullMarked
public record Destination(Newcomers newcomers) {
    public static final String NOT_JOINED = "notJoined";

    private static final String CONFIRMED = "?done=confirmed";

    /** Returns the page on which a time is booked. */
    public static String choice(UUID resourceId, Slot slot) {
        return "/resources/" + resourceId + "/book?start=" + slot.start() + "&minutes="
                + slot.length().toMinutes();
    }

    /** Returns the page on which a booking is moved to a time. */
    public static String move(Booking booking, Slot slot) {
        return choice(booking.resourceId(), slot) + "&move=" + booking.id();
    }

    /** Returns the page for a member who confirmed their address with nothing else in progress. */
    public static String start(Member member) {
        return (member.role() == Role.MEMBER ? "/bookings" : "/studio/day") + CONFIRMED;
    }

    /** Call it before the address is confirmed, while the booking can still be told from the member's others. */
    public Optional<String> bookingAwaitingConfirmation(Member member) {
        return newcomers.bookingAwaitingConfirmation(member).map(booking -> "/bookings/" + booking.id() + CONFIRMED);
    }

    /** If joining was refused, the time's own page says so, and shows what is possible now. */
    public static String afterJoining(WaitlistRequest request, boolean hasJoined) {
        return hasJoined
                ? "/bookings" + CONFIRMED
                : choice(request.resourceId(), request.slot()) + "&" + NOT_JOINED + "=1";
    }
}
