package dev.bookpost.domain.studio.waitlist;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The times that a change may free. Only the people who wait for them are locked and promoted. Anyone else who becomes eligible keeps
 * their claim to a seat, and gets it at the next review of the waitlists.
 *
 * @param bookingIds bookings whose times are read when the locks are held, so it does not matter if they have moved until then
 * @param periods further times, including their breaks
 * @param anyTime whether the change can affect every waitlist of the locked resources, as a new timetable does
 */
@NullMarked
public record Freed(List<UUID> bookingIds, List<Slot> periods, boolean anyTime) {

    public static final Freed NOTHING = new Freed(List.of(), List.of(), false);
    public static final Freed ANY_TIME = new Freed(List.of(), List.of(), true);

    public static Freed seatsOf(Collection<Booking> bookings) {
        return NOTHING.andSeatsOf(bookings);
    }

    /** Returns the seats of a booking and, if it is a date of a series, of the series' upcoming dates. */
    public static Freed seriesOf(BookingRepository bookings, Booking booking, Instant now) {
        UUID seriesId = booking.details().seriesId();
        Freed own = seatsOf(List.of(booking));
        return seriesId == null
                ? own
                : own.andSeatsOf(bookings.findAhead(booking.memberId(), now).stream()
                        .filter(date -> seriesId.equals(date.details().seriesId()))
                        .toList());
    }

    public static Freed during(List<Slot> periods) {
        return new Freed(List.of(), periods, false);
    }

    public Freed andSeatsOf(Collection<Booking> bookings) {
        return new Freed(
                Stream.concat(bookingIds.stream(), bookings.stream().map(Booking::id))
                        .toList(),
                periods,
                anyTime);
    }
}
