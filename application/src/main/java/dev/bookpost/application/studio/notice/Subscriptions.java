package dev.bookpost.application.studio.notice;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.NotificationTopic;
import dev.bookpost.domain.studio.refusal.Faults;
import java.util.Collection;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Lets each staff member choose their own notifications. */
@NullMarked
public record Subscriptions(Transactions transactions) {
    public Set<NotificationTopic> of(Member staff) {
        Access.toRead(staff);
        return transactions.call(tx -> tx.subscriptions().topicsOf(staff.id()));
    }

    public void replace(Member staff, Collection<String> names) {
        replace(staff, names, present -> {});
    }

    /** Replaces the topics, unless the check refuses. It is given the present ones under the member's lock. */
    public void replace(Member staff, Collection<String> names, Consumer<Set<NotificationTopic>> check) {
        Access.toRead(staff);
        Set<NotificationTopic> topics = Faults.readOne(
                "topics",
                names,
                Set.of(),
                "fault.unreadable",
                given -> given.stream().map(NotificationTopic::valueOf).collect(Collectors.toSet()));
        transactions.run(tx -> {
            tx.members().lockExisting(staff.id());
            check.accept(tx.subscriptions().topicsOf(staff.id()));
            tx.subscriptions().replace(staff.id(), topics);
        });
    }
}
