package dev.bookpost.application.studio.calendar;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.Requirements;
import dev.bookpost.domain.studio.calendar.Feed;
import dev.bookpost.domain.studio.emails.CalendarEntry;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.domain.studio.refusal.Faults;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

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
    /**
     * Creates a feed, revoking the owner's previous link to the same calendar. It refuses if this session has ended meanwhile. A new
     * password revokes the sessions and the feeds, and a feed that was on its way would otherwise outlast both.
     */
    public IssuedFeed create(@Nullable String session, Member owner, String scopeName, String teacherName) {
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
            Access.refuseIfRevoked(tx, owner);
            if (session != null
                    && tx.members()
                            .findProof(Token.Purpose.SESSION, session, clock.instant())
                            .isEmpty()) {
                throw new Refusal(Refusal.Code.UNAUTHENTICATED);
            }
            tx.feeds().put(issued.feed(), issued.token());
        });
        return issued;
    }

    public List<Feed> of(Member owner) {
        return transactions.call(tx -> tx.feeds().of(owner.id()));
    }

    public void revoke(Member owner, UUID id) {
        transactions.run(tx -> {
            tx.members().lock(owner.id());
            Access.refuseIfRevoked(tx, owner);
            tx.feeds().remove(owner.id(), id);
        });
    }
    /**
     * Checks the token and returns the lines of a feed. They are read in batches as {@code forEach} consumes them, and no
     * transaction stays open in between.
     */
    public Stream<String> lines(String token, String publicUrl) {
        return transactions.call(tx -> {
            Feed feed = tx.feeds().find(token).orElseThrow(Refusal::notFound);
            Member owner = tx.members().get(feed.ownerId());
            if (feed.scope() != Feed.Scope.MEMBER && owner.role() == Role.MEMBER) {
                throw Refusal.notFound();
            }
            Instant now = clock.instant();
            Slot period = new Slot(now.minus(PAST), now.plus(FUTURE));
            FeedEntries entries = new FeedEntries(transactions, owner, period, now, publicUrl);
            String name = tx.resources().studio().name().in(owner.locale()) + " " + feed.teacher();
            return CalendarEntry.feedLines(
                    name.strip(),
                    switch (feed.scope()) {
                        case MEMBER -> entries.ofBookings(owner.id());
                        case STUDIO -> entries.ofStudio(tx, tx.resources().all());
                        case TEACHER ->
                            entries.ofTeacher(
                                    tx,
                                    feed.teacher(),
                                    tx.resources().all(),
                                    tx.substitutions().during(period));
                    });
        });
    }
}
