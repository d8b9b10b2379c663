package dev.bookpost.application.studio.booking;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.BookingTerms;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.member.Member;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Who cancels bookings of one member, and on whose behalf.
 *
 * @param byDesk staff cancel at the member's request
 */
@NullMarked
public record Cancellation(BookingFacts facts, BookingState state, boolean byDesk, ChangeConsent consent) {

    /** Staff cancel as the studio unless the member asked them to, or the booking is their own. */
    public static Cancellation by(
            BookingFacts facts,
            Member actor,
            Booking booking,
            ChangeConsent consent,
            @Nullable String reason,
            Instant now) {
        boolean own = actor.id().equals(booking.memberId());
        BookingState.Actor by = own || consent.memberAsked() ? BookingState.Actor.MEMBER : BookingState.Actor.OPERATOR;
        return new Cancellation(facts, BookingState.cancelled(by, reason, now), consent.memberAsked() && !own, consent);
    }

    /** Refuses if more of these locked bookings would be charged as late than the caller has agreed to. */
    public void checkCost(List<Booking> bookings, Resource resource) {
        if (state.cancelledBy() == BookingState.Actor.MEMBER && consent.lateDates() < bookings.size()) {
            consent.check(bookings.stream()
                    .filter(booking -> facts.policy(booking, resource).isLate(state.fixedAt()))
                    .count());
        }
    }

    /** Checks that a locked booking may be cancelled, and returns it with the details to store. */
    public Booking prepare(Booking booking, Resource resource) {
        if (state.cancelledBy() == BookingState.Actor.MEMBER) {
            ChangePolicy.refuseIfAttended(booking);
            if (booking.details().offered()) {
                facts.mark(booking.id(), BookingTerms.Mark.OFFER_DECLINED);
            }
        }
        if (byDesk) {
            facts.mark(booking.id(), BookingTerms.Mark.CANCELLED_BY_DESK);
        }
        return consent.excused() && facts.policy(booking, resource).isLate(state.fixedAt())
                ? booking.withDetails(booking.details().asWaived())
                : booking;
    }
}
