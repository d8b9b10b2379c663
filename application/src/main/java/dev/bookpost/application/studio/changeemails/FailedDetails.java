package dev.bookpost.application.studio.changeemails;

import dev.bookpost.application.studio.emails.SeriesEmails;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.outbox.TrackedMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.member.Member;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Tells a member who has confirmed an address about each upcoming booking whose latest email did not reach her.
 *
 * @param locks include the member and the resources of those bookings
 */
@NullMarked
public record FailedDetails(BookingLocks locks, Predicate<Member> waitsForAddress, Instant now) {

    /** The dates of one new email: they shared the one that failed, and have the same status now. */
    private record Summary(UUID failedEmailId, BookingState.Status status) {}

    /** Dates that shared an email share the new one too, so that a year's series does not cause 52. */
    public void sendAgain(Member member) {
        Transaction tx = locks.tx();
        List<Booking> upcoming = tx.bookings().lockAhead(member, now);
        if (upcoming.isEmpty()) {
            return;
        }
        List<TrackedMail> emails = CurrentDetailsEmail.updatesAmong(
                        tx.outbox().about(tx.bookings().idsOf(member)))
                .toList();
        CurrentDetailsEmail current = new CurrentDetailsEmail(locks, waitsForAddress, now);
        Map<Summary, List<Booking>> series = new LinkedHashMap<>();
        for (Booking booking : upcoming) {
            Optional<TrackedMail> failed = emails.stream()
                    .filter(email -> booking.id().equals(email.reference()) || isAboutSeriesOf(booking, email))
                    .findFirst()
                    .filter(CurrentDetailsEmail::hasFailed);
            if (failed.isPresent() && isAboutSeriesOf(booking, failed.get()) && !current.isCalledOff(booking)) {
                series.computeIfAbsent(
                                new Summary(failed.get().id(), booking.state().status()), key -> new ArrayList<>())
                        .add(booking);
            } else if (failed.isPresent()) {
                current.send(booking);
            }
        }
        for (List<Booking> dates : series.values()) {
            new SeriesEmails(locks.facts())
                    .send(dates, locks.resource(dates.getFirst().resourceId()), member, false);
        }
        series.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(date -> date.details().seriesId()))
                .values()
                .forEach(dates -> new ReplacedEmails(tx, dates, now).close());
    }

    /** An email about several dates refers to the first, and has the series as its group. */
    static boolean isAboutSeriesOf(Booking booking, TrackedMail email) {
        UUID seriesId = booking.details().seriesId();
        return seriesId != null && seriesId.toString().equals(email.group());
    }
}
