package dev.bookpost.persistence.studio;

import static dev.bookpost.persistence.generated.Tables.MEMBER;
import static dev.bookpost.persistence.generated.tables.StaffSubscription.STAFF_SUBSCRIPTION;
import static dev.bookpost.persistence.jdbc.SqlTemplate.SQL;
import static dev.bookpost.persistence.jdbc.SqlTemplate.parameter;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.notice.NotificationTopic;
import dev.bookpost.domain.studio.notice.SubscriptionRepository;
import dev.bookpost.persistence.jdbc.SqlTemplate;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jooq.DSLContext;
import org.jspecify.annotations.NullMarked;

@NullMarked
record JooqSubscriptionRepository(DSLContext db) implements SubscriptionRepository {
    private static final SqlTemplate SUBSCRIBERS = new SqlTemplate(SQL.select(STAFF_SUBSCRIPTION.MEMBER_ID)
            .from(STAFF_SUBSCRIPTION)
            .where(STAFF_SUBSCRIPTION.TOPIC.eq(parameter(STAFF_SUBSCRIPTION.TOPIC))));

    /** Every booking runs the first query, so it is kept as small as possible. */
    @Override
    public List<Member> subscribers(NotificationTopic topic) {
        List<UUID> ids = SUBSCRIBERS
                .on(db)
                .bind(STAFF_SUBSCRIPTION.TOPIC, topic.name())
                .fetch(row -> row.get(STAFF_SUBSCRIPTION.MEMBER_ID));
        return ids.isEmpty()
                ? List.of()
                : db.fetch(MEMBER, MEMBER.ID.in(ids), MEMBER.ROLE.ne(Role.MEMBER.name()))
                        .map(JooqMemberRepository::toMember);
    }

    @Override
    public Set<NotificationTopic> topicsOf(UUID memberId) {
        return db.selectFrom(STAFF_SUBSCRIPTION)
                .where(STAFF_SUBSCRIPTION.MEMBER_ID.eq(memberId))
                .orderBy(STAFF_SUBSCRIPTION.TOPIC)
                .fetchSet(STAFF_SUBSCRIPTION.TOPIC, NotificationTopic.class);
    }

    @Override
    public void replace(UUID memberId, Set<NotificationTopic> topics) {
        db.deleteFrom(STAFF_SUBSCRIPTION)
                .where(STAFF_SUBSCRIPTION.MEMBER_ID.eq(memberId))
                .execute();
        for (NotificationTopic topic : topics) {
            db.insertInto(STAFF_SUBSCRIPTION)
                    .set(STAFF_SUBSCRIPTION.TOPIC, topic.name())
                    .set(STAFF_SUBSCRIPTION.MEMBER_ID, memberId)
                    .execute();
        }
    }
}
