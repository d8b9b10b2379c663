package dev.bookpost.domain.studio.notice;

import dev.bookpost.domain.studio.member.Member;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Stores which notifications each staff member wants. */
@NullMarked
public interface SubscriptionRepository {
    /** Returns the subscribers who are still staff. */
    List<Member> subscribers(NotificationTopic topic);

    Set<NotificationTopic> topicsOf(UUID memberId);

    void replace(UUID memberId, Set<NotificationTopic> topics);
}
