package dev.bookpost.application.studio.bookingfacts;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.booking.Substitution;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.changepolicy.CalledOff;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * A booking with the facts that its own row does not hold. Its page and its JSON are both made from this.
 *
 * <p>A use case that changes a booking reads its view in the same transaction. A second one could fail under load, and turn a
 * committed change into an error.
 *
 * @param teacher the substitute, or else the regular teacher, or else an empty string
 */
@NullMarked
public record BookingView(ChangePolicy policy, String teacher, Optional<CalledOff> calledOff) {
    public Booking booking() {
        return policy.booking();
    }

    /** Completes the view of one booking whose resource the caller already has. */
    public static BookingView of(BookingFacts facts, Booking booking, Resource resource, Instant now) {
        return new BookingView(
                facts.policy(booking, resource),
                facts.teacher(resource, booking.slot()),
                CalledOff.of(booking, resource, now));
    }

    /** Reads the views, in the same order, with a number of queries that does not depend on the number of bookings. */
    public static List<BookingView> read(Transaction tx, List<Booking> bookings, Instant now) {
        if (bookings.isEmpty()) {
            return List.of();
        }
        Function<UUID, Resource> resources =
                tx.resources().lookupOf(bookings.stream().map(Booking::resourceId));
        Map<UUID, BookingTerms> terms =
                tx.terms().findAll(bookings.stream().map(Booking::id).toList());
        List<Substitution> substitutions =
                bookings.stream().map(Booking::resourceId).map(resources).anyMatch(BookingView::hasTeacher)
                        ? tx.substitutions().during(span(bookings))
                        : List.of();
        SharedSchedule schedule = new SharedSchedule(List.of(), Map.of(), substitutions);
        List<BookingView> views = new ArrayList<>();
        for (Booking booking : bookings) {
            Resource resource = resources.apply(booking.resourceId());
            views.add(new BookingView(
                    new ChangePolicy(booking, resource, terms.getOrDefault(booking.id(), BookingTerms.NONE)),
                    hasTeacher(resource)
                            ? schedule.teacherAt(resource, booking.slot().start())
                            : "",
                    CalledOff.of(booking, resource, now)));
        }
        return views;
    }

    private static boolean hasTeacher(Resource resource) {
        return !resource.requirements().teacher().isEmpty();
    }

    private static Slot span(List<Booking> bookings) {
        List<Instant> starts =
                bookings.stream().map(booking -> booking.slot().start()).toList();
        return new Slot(Collections.min(starts), Collections.max(starts).plusSeconds(1));
    }
}
