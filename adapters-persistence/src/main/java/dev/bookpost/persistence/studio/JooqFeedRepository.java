package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.tables.CalendarFeed.CALENDAR_FEED;

import dev.bookpost.domain.studio.calendar.Feed;
import dev.bookpost.domain.studio.calendar.FeedRepository;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.persistence.generated.tables.records.CalendarFeedRecord;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqFeedRepository(DSLContext db) implements FeedRepository {
    @Override
    public void put(Feed feed, String token) {
        var row = new CalendarFeedRecord(
                feed.id(), Token.digest(token), feed.ownerId(), feed.scope().name(), feed.teacher());
        db.insertInto(CALENDAR_FEED)
                .set(row)
                .onConflict(CALENDAR_FEED.OWNER_ID, CALENDAR_FEED.SCOPE, CALENDAR_FEED.TEACHER)
                .doUpdate()
                .set(row)
                .execute();
    }

    @Override
    public Optional<Feed> find(String token) {
        return fetch(CALENDAR_FEED.DIGEST.eq(Token.digest(token))).stream().findFirst();
    }

    @Override
    public List<Feed> of(UUID ownerId) {
        return fetch(CALENDAR_FEED.OWNER_ID.eq(ownerId));
    }

    @Override
    public void remove(UUID ownerId, UUID id) {
        db.deleteFrom(CALENDAR_FEED)
                .where(CALENDAR_FEED.OWNER_ID.eq(ownerId), CALENDAR_FEED.ID.eq(id))
                .execute();
    }

    private List<Feed> fetch(Condition condition) {
        return db.selectFrom(CALENDAR_FEED)
                .where(condition)
                .orderBy(CALENDAR_FEED.SCOPE, CALENDAR_FEED.TEACHER)
                .fetch(row ->
                        new Feed(row.getId(), row.getOwnerId(), Feed.Scope.valueOf(row.getScope()), row.getTeacher()));
    }
}
