package dev.bookpost.application.studio.notice;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.changeemails.Untold;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Tells staff whom an email cannot reach before they make a change, and whom it did not reach afterwards. */
@NullMarked
public record Calls(Transactions transactions, Clock clock) {
    private static final Duration KEPT_AFTER_THE_END = Duration.ofDays(30);

    /** Returns who missed a change in the filter's resource and period, with the most urgent first. */
    public List<CallRepository.Call> open(Member reader, Filter filter, int limit) {
        Access.toRead(reader);
        return transactions.call(tx -> new OpenCalls(tx, clock.instant()).list(filter, limit));
    }

    /** Ticks off what staff saw of a member's call. Doing it again changes nothing. */
    public void close(Member actor, UUID memberId, List<Long> ids) {
        Access.toRunDesk(actor);
        transactions.run(tx -> {
            Instant now = clock.instant();
            Untold untold = new Untold(tx, now);
            Filter near = new Filter(null, null, memberId, now, now.plus(Untold.LEAD));
            List<UUID> resources = untold.find(near).stream()
                    .map(news -> news.resource().id())
                    .distinct()
                    .toList();
            if (!resources.isEmpty()) {
                tx.resources().lockWithShared(resources);
                untold.find(near).stream()
                        .filter(news -> ids.contains(news.id()))
                        .forEach(untold::markTold);
            }
            tx.calls().close(memberId, ids);
        });
    }

    /** Whether an email about a change to a session that is near has been delayed. */
    public boolean isAnyDelayed(Member reader) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.calls().isAnyDelayed(clock.instant().plus(Untold.LEAD)));
    }

    /** Returns, by member id, the relative at whose address each of these members was imported. */
    public Map<UUID, Member> familyContacts(Member reader, List<UUID> memberIds) {
        Access.toRead(reader);
        return memberIds.isEmpty()
                ? Map.of()
                : transactions.call(tx -> tx.calls().familyContacts(memberIds));
    }

    /** Returns who is booked or waiting at the wanted times that have not ended, and has no working address. */
    public List<Member> withoutWorkingAddress(Member reader, Filter filter, Predicate<Slot> wanted) {
        Access.toRead(reader);
        return transactions.call(tx -> tx.calls()
                .withoutWorkingAddress(filter, wanted.and(slot -> slot.end().isAfter(clock.instant()))));
    }

    /** Call it every hour. */
    public void cleanUp() {
        transactions.run(tx -> tx.calls().cleanUp(clock.instant().minus(KEPT_AFTER_THE_END)));
    }
}
