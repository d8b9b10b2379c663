package dev.bookpost.application.feed;

import dev.bookpost.application.booking.Bookings.Visit;
import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.CalendarEntry;
import dev.bookpost.domain.booking.Requirements;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.SharedSchedule;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.feed.Feed;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.member.Role;
import dev.bookpost.domain.member.Token;
import dev.bookpost.domain.studio.StudioRepositories;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Private calendar subscriptions. A feed never shows more than its owner may currently see. */
@NullMarked
public record CalendarFeeds(Transactions transactions, Clock clock) {
    private static final Duration PAST = Duration.ofDays(30);
    private static final Duration FUTURE = Duration.ofDays(366);
    /** A new feed with its token, which cannot be read again later. */
    public record IssuedFeed(Feed feed, String token) {
        public String url(String publicUrl) {
            return publicUrl + "/calendar.ics?token=" + token;
        }
    }
    /** Creates a feed, revoking the owner's previous link to the same calendar. */
    public IssuedFeed create(Member owner, String scopeName, String teacherName) {
        Feed.Scope scope =
                Faults.readOne("scope", scopeName, Feed.Scope.MEMBER, "fault.unreadable", Feed.Scope::valueOf);
        if (scope != Feed.Scope.MEMBER) {
            Access.toRead(owner);
        }
        String teacher = scope == Feed.Scope.TEACHER ? Requirements.name(teacherName) : "";
        new Faults()
                .unless(scope != Feed.Scope.TEACHER || !teacher.isEmpty(), "teacher", "fault.missing")
                .refuse();
        IssuedFeed issued = new IssuedFeed(new Feed(UUID.randomUUID(), owner.id(), scope, teacher), Token.randomText());
        transactions.run(tx -> {
            tx.members().lockExisting(owner.id());
            StudioRepositories.of(tx).feeds().put(issued.feed(), issued.token());
        });
        return issued;
    }

    public List<Feed> of(Member owner) {
        return transactions.call(tx -> StudioRepositories.of(tx).feeds().of(owner.id()));
    }

    public void revoke(Member owner, UUID id) {
        transactions.run(tx -> StudioRepositories.of(tx).feeds().remove(owner.id(), id));
    }
    /** Returns the iCalendar text of a feed, in its owner's language. */
    public String read(String token, String publicUrl) {
        return transactions.call(tx -> {
            Feed feed = StudioRepositories.of(tx).feeds().find(token).orElseThrow(Refusal::notFound);
            Member owner = tx.members().get(feed.ownerId());
            if (feed.scope() != Feed.Scope.MEMBER && owner.role() == Role.MEMBER) {
                throw Refusal.notFound();
            }
            String name = tx.resources().studio().name().in(owner.locale()) + " " + feed.teacher();
            return CalendarEntry.feed(
                    name.strip(),
                    visits(tx, feed)
                            .map(visit -> entry(visit, owner, publicUrl))
                            .toList());
        });
    }

    private Stream<Visit> visits(Transaction tx, Feed feed) {
        Slot period = new Slot(clock.instant().minus(PAST), clock.instant().plus(FUTURE));
        UUID memberId = feed.scope() == Feed.Scope.MEMBER ? feed.ownerId() : null;
        Map<UUID, Resource> resources = new HashMap<>();
        Stream<Visit> visits = tx
                .bookings()
                .withMembers(new Filter(null, null, memberId, period.start(), period.end()))
                .entrySet()
                .stream()
                .filter(row -> row.getKey().state().isLive())
                .map(row -> new Visit(
                        row.getKey(),
                        resources.computeIfAbsent(row.getKey().resourceId(), tx.resources()::get),
                        row.getValue()));
        if (feed.scope() != Feed.Scope.TEACHER) {
            return visits;
        }
        SharedSchedule schedule = tx.bookings().sharedSchedule(period);
        return visits.filter(visit -> schedule.teacherAt(
                        visit.resource(), visit.booking().slot().start())
                .equalsIgnoreCase(feed.teacher()));
    }

    private static CalendarEntry entry(Visit visit, Member reader, String publicUrl) {
        Booking booking = visit.booking();
        Resource resource = visit.resource();
        Locale locale = reader.locale();
        String who = booking.memberId().equals(reader.id())
                ? ""
                : " · " + visit.member().name();
        return new CalendarEntry(
                booking.id(),
                booking.revision(),
                booking.state(),
                booking.slot(),
                resource.name().in(locale) + who,
                CalendarEntry.place(
                        resource.location().in(locale),
                        resource.studio().address().in(locale)),
                publicUrl + "/bookings/" + booking.id());
    }
}
