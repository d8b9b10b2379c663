package dev.bookpost.application.studio.bookingfacts;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.CalledOff;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the booking that keeps a member from being somewhere else at a time. One that is called off does not, because she will not be
 * there. It reads the resources only once a time overlaps, and then all together.
 */
@NullMarked
public final class OwnOverlaps {

    private static final DateTimeFormatter START = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    private final Transaction tx;
    private final List<Booking> bookings;
    private final Map<UUID, List<Booking>> byMember;
    private final Instant now;
    private @Nullable Function<UUID, Resource> resources;

    /** Takes the bookings to compare with, of any number of members. */
    public OwnOverlaps(Transaction tx, List<Booking> bookings, Instant now) {
        this.tx = tx;
        this.bookings = bookings;
        this.byMember = bookings.stream()
                .filter(booking -> booking.state().isLive())
                .collect(Collectors.groupingBy(Booking::memberId));
        this.now = now;
    }

    /** Returns all live bookings that it has of a member. */
    public List<Booking> bookingsOf(UUID memberId) {
        return byMember.getOrDefault(memberId, List.of());
    }

    /** Returns the member's bookings that overlap the time and take place. */
    public Stream<Booking> overlapping(UUID memberId, Slot slot) {
        return bookingsOf(memberId).stream()
                .filter(other -> other.slot().overlaps(slot))
                .filter(other -> CalledOff.of(other, resourceOf(other), now).isEmpty());
    }

    /**
     * Throws a refusal that names the other booking, if there is one.
     *
     * @param ownId the booking that is being moved to that time, if any
     */
    public void refuse(Member member, Slot slot, @Nullable UUID ownId) {
        overlapping(member.id(), slot)
                .filter(other -> !other.id().equals(ownId))
                .findFirst()
                .ifPresent(other -> {
                    Resource resource = resourceOf(other);
                    String name =
                            resource.name().in(member.locale()).replace('|', '¦'); // which separates the arguments
                    String start = START.format(
                            other.slot().start().atZone(resource.rules().zone()));
                    throw Refusal.because(
                            Refusal.Code.ALREADY_BOOKED, "refusal.already-booked.with|" + name + "|" + start);
                });
    }

    Resource resourceOf(Booking booking) {
        if (resources == null) {
            resources = tx.resources().lookupOf(bookings.stream().map(Booking::resourceId));
        }
        return resources.apply(booking.resourceId());
    }
}
