package dev.bookpost.application.studio.desk;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.booking.Approvals;
import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.emails.BookingEmails;
import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.text.Texts;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Lists what waits for an answer, with a number of queries that does not depend on how many requests there are. */
@NullMarked
public record PendingRequests(Transactions transactions, Approvals approvals, Clock clock) {
    private static final int PAGE_SIZE = 1_000;

    /**
     * One decision, under the first date that it covers.
     *
     * @param description the dates of a series, or the time that a move gave up. It may be empty
     */
    public record Request(Visit visit, String description) {}

    /** Returns the earliest requests and offers. Those that are called off or wait for their member's address are left out. */
    public List<Request> first(Member reader, int limit, Texts texts) {
        Access.toRead(reader);
        Instant now = clock.instant();
        return transactions.call(tx -> {
            BookingFacts facts = new BookingFacts(tx);
            Set<UUID> covered = new HashSet<>();
            Map<Visit, List<Booking>> found = new LinkedHashMap<>();
            String cursor = null;
            do {
                Page<Booking> page = tx.bookings()
                        .list(new Filter(Status.PENDING, null, null, now, null), new Page.Request(cursor, PAGE_SIZE));
                List<Booking> series = upcomingOfSeries(tx, page.items(), now);
                facts.readTerms(
                        Stream.concat(page.items().stream(), series.stream()).toList());
                for (Visit visit : Rosters.toVisits(tx, page.items())) {
                    if (found.size() < limit
                            && !covered.contains(visit.booking().id())
                            && canBeAnswered(facts, visit)) {
                        List<Booking> dates = facts.requestAmong(series, visit.booking(), visit.resource());
                        dates.forEach(date -> covered.add(date.id()));
                        found.put(visit, dates);
                    }
                }
                cursor = page.next();
            } while (cursor != null && found.size() < limit);
            facts.readReleasedStarts(found.keySet().stream()
                    .map(Visit::booking)
                    .filter(booking -> booking.revision() > 0)
                    .toList());
            BookingEmails emails = new BookingEmails(facts);
            return found.entrySet().stream()
                    .map(request -> new Request(
                            request.getKey(),
                            emails.describeRequest(
                                    request.getValue(), request.getKey().resource(), texts)))
                    .toList();
        });
    }

    private static List<Booking> upcomingOfSeries(Transaction tx, List<Booking> pending, Instant now) {
        Set<UUID> memberIds = pending.stream()
                .filter(booking -> booking.details().seriesId() != null)
                .map(Booking::memberId)
                .collect(Collectors.toSet());
        return memberIds.isEmpty()
                ? List.of()
                : tx.bookings().findEndingAfter(memberIds, now).stream()
                        .filter(booking -> booking.state().status() == Status.PENDING)
                        .sorted(Comparator.comparing(booking -> booking.slot().start()))
                        .toList();
    }

    private boolean canBeAnswered(BookingFacts facts, Visit visit) {
        Booking booking = visit.booking();
        return !visit.resource().isCalledOff(booking.slot())
                && (booking.details().offered()
                        || !approvals.waitsForAddress(visit.member())
                        || facts.isVouchedFor(booking));
    }
}
