package dev.bookpost.application.studio.notice;

import dev.bookpost.application.studio.access.Access;
import dev.bookpost.application.studio.changeemails.NewsEmails;
import dev.bookpost.application.studio.changeemails.Untold;
import dev.bookpost.application.studio.changeemails.Untold.News;
import dev.bookpost.application.studio.lifecycle.BookingLifecycle;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.NoticeRepository;
import dev.bookpost.domain.studio.notice.NoticeRepository.BookedTime;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Emails members about changes that leave their bookings in place: when staff say so, or when the session is near. */
@NullMarked
public record Announcements(Transactions transactions, BookingLifecycle lifecycle, Clock clock) {

    private static final Logger log = LoggerFactory.getLogger(Announcements.class);

    /** The details that have changed, how many members have not been told, and which of them cannot be emailed. */
    public record Offer(List<Topic> topics, int members, List<Member> unreachable) {}

    /** Returns what staff can email about a resource or, with null, about all of them. */
    public Offer offer(Member reader, @Nullable UUID resourceId) {
        Access.toRead(reader);
        return transactions.call(tx -> {
            List<BookedTime> times = untold(tx).timesWithRecords(resourceId);
            return times.isEmpty()
                    ? new Offer(List.of(), 0, List.of())
                    : new Offer(
                            notices(tx).changedDetails(times),
                            notices(tx).membersToTell(times).size(),
                            notices(tx).unreachableMembers(times));
        });
    }

    /** Ends the offer, with or without emailing the members. Doing it again reaches only those who are left. */
    public void decide(Member actor, @Nullable UUID resourceId, boolean send) {
        Access.toRunDesk(actor);
        transactions.call(tx -> untold(tx).timesWithRecords(resourceId)).stream()
                .collect(Collectors.groupingBy(BookedTime::resourceId))
                .forEach((id, times) -> {
                    if (send) {
                        transactions
                                .call(tx -> notices(tx).membersToTell(times))
                                .forEach(member -> send(id, member, Announcements::newDetails));
                    } else {
                        transactions.run(tx -> {
                            tx.resources().lockWithShared(List.of(id));
                            notices(tx).clearChanges(times);
                        });
                    }
                });
    }

    private static List<News> newDetails(List<News> own) {
        return own.stream().filter(News::hasNewDetails).toList();
    }

    /** Emails the news about sessions that are near, once staff have had time to decide. Call it regularly, from any number of processes. */
    public void sendDue() {
        transactions.call(tx -> near(tx, null)).stream()
                .collect(Collectors.groupingBy(news -> news.resource().id()))
                .forEach((id, near) -> {
                    if (near.stream().anyMatch(Announcements::hasChangedSinceNoticed)) {
                        attempt(id, () -> startTimeToDecide(id));
                    }
                    near.stream()
                            .filter(this::isDue)
                            .map(news -> news.member().id())
                            .distinct()
                            .forEach(member -> attempt(id, () -> send(id, member, this::due)));
                });
    }

    private static void attempt(UUID resourceId, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) { // the other members must still be told
            log.warn("Could not announce a change to resource {}. It will be retried.", resourceId, e);
        }
    }

    private void startTimeToDecide(UUID resourceId) {
        transactions.run(tx -> {
            tx.resources().lockWithShared(List.of(resourceId));
            for (News news : near(tx, resourceId)) {
                if (hasChangedSinceNoticed(news)) {
                    Instant noticedAt = news.topics().isEmpty() ? null : clock.instant();
                    notices(tx).save(news.booking(), news.known().noticed(noticedAt, news.id()));
                }
            }
        });
    }

    /** Whether the news is new, different or undone since the job last saw it. */
    private static boolean hasChangedSinceNoticed(News news) {
        return news.known().noticedAt() == null
                ? !news.topics().isEmpty()
                : news.known().noticedNews() != news.id();
    }

    private boolean isDue(News news) {
        Instant noticedAt = news.known().noticedAt();
        return noticedAt != null
                && !hasChangedSinceNoticed(news)
                && !noticedAt.plus(Untold.TIME_TO_DECIDE).isAfter(clock.instant());
    }

    /** Looks far enough ahead that an old change is emailed when the lead time begins. */
    private List<News> near(Transaction tx, @Nullable UUID resourceId) {
        Instant now = clock.instant();
        return untold(tx)
                .compare(new Filter(
                        null, resourceId, null, now, now.plus(Untold.LEAD).plus(Untold.TIME_TO_DECIDE)));
    }

    /** A regular hears of a new room once, not every week. Later dates that are called off wait, as staff may move them. */
    private List<News> due(List<News> own) {
        return own.stream().noneMatch(this::isDue)
                ? List.of()
                : own.stream()
                        .filter(news -> isDue(news) || !news.topics().contains(Topic.CALLED_OFF))
                        .toList();
    }

    /** Emails the chosen part of one member's news. A transaction for each member keeps the resource bookable meanwhile. */
    private void send(UUID resourceId, UUID memberId, UnaryOperator<List<News>> choose) {
        transactions.run(tx -> {
            BookingLocks locks = lifecycle.lockToBook(tx, resourceId, List.of(memberId));
            if (!locks.isErased(memberId)) {
                List<News> own = untold(tx).find(new Filter(null, resourceId, memberId, clock.instant(), null));
                new NewsEmails(locks, clock.instant()).send(locks.member(memberId), choose.apply(own));
            }
        });
    }

    private static NoticeRepository notices(Transaction tx) {
        return tx.notices();
    }

    private Untold untold(Transaction tx) {
        return new Untold(tx, clock.instant());
    }
}
