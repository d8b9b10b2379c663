package dev.bookpost.application.notice;

import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Faults;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.notice.NotificationTopic;
import java.util.Collection;
import java.util.Set;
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
        Access.toRead(staff);
        Set<NotificationTopic> topics = Faults.readOne(
                "topics",
                names,
                Set.of(),
                "fault.unreadable",
                given -> given.stream().map(NotificationTopic::valueOf).collect(Collectors.toSet()));
        transactions.run(tx -> {
            tx.members().lockExisting(staff.id());
            tx.subscriptions().replace(staff.id(), topics);
        });
    }
}
