package dev.bookpost.application.timetable.internal;

import dev.bookpost.application.booking.BookingLifecycle;
import dev.bookpost.application.booking.BookingLocks;
import dev.bookpost.application.booking.internal.NewsEmails;
import dev.bookpost.application.booking.internal.Untold;
import dev.bookpost.application.member.Access;
import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.Transactions;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.studio.internal.CallRepository.Topic;
import dev.bookpost.domain.studio.internal.NoticeRepository;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Emails members about changes that leave their bookings in place: when staff say so, or when the session is near. */
@NullMarked
public record DetailsEmails(Transactions transactions, BookingLifecycle lifecycle, Clock clock) {
    /** The details that have changed, and how many members have not been told. */
    public record Offer(List<Topic> topics, int members) {}

    /** Returns what staff can email about a resource or, with null, about all of them. */
    public Offer offer(Member reader, @Nullable UUID resourceId) {
        Access.toRead(reader);
        List<Untold.News> news = transactions.call(tx -> newDetails(tx, resourceId));
        return new Offer(
                news.stream()
                        .flatMap(one -> one.topics().stream())
                        .distinct()
                        .sorted()
                        .toList(),
                membersOf(news).size());
    }

    /** Ends the offer, with or without emailing the members. Doing it again changes nothing. */
    public void decide(Member actor, @Nullable UUID resourceId, boolean send) {
        Access.toRunDesk(actor);
        forEachResource(transactions.call(tx -> newDetails(tx, resourceId)), (tx, id) -> {
            if (send) {
                send(tx, id, () -> newDetails(tx, id));
            } else {
                newDetails(tx, id).stream().map(Untold.News::onlyDetails).forEach(untold(tx)::settle);
            }
        });
    }

    /** Emails the news about sessions that are near, once staff have had time to decide. Call it regularly, from any number of processes. */
    public void sendDue() {
        List<Untold.News> work = transactions.call(tx -> near(tx, null)).stream()
                .filter(news -> isDue(news) || isNewOrUndone(news))
                .toList();
        forEachResource(work, (tx, id) -> {
            send(tx, id, () -> due(tx, id));
            for (Untold.News news : near(tx, id)) {
                if (isNewOrUndone(news)) {
                    Instant noticedAt = news.topics().isEmpty() ? null : clock.instant();
                    NoticeRepository.of(tx)
                            .orElseThrow()
                            .save(news.booking(), news.known().withNoticedAt(noticedAt));
                }
            }
        });
    }

    private static boolean isNewOrUndone(Untold.News news) {
        return news.topics().isEmpty() != (news.known().noticedAt() == null);
    }

    private boolean isDue(Untold.News news) {
        Instant noticedAt = news.known().noticedAt();
        return !news.topics().isEmpty()
                && noticedAt != null
                && !noticedAt.plus(Untold.TIME_TO_DECIDE).isAfter(clock.instant());
    }

    /** Looks far enough ahead that an old change is emailed when the lead time begins. */
    private List<Untold.News> near(Transaction tx, @Nullable UUID resourceId) {
        Instant now = clock.instant();
        return untold(tx)
                .compare(new Filter(
                        null, resourceId, null, now, now.plus(Untold.LEAD).plus(Untold.TIME_TO_DECIDE)));
    }

    /** A regular hears of a new room once, not every week. Later dates that are called off wait, as staff may move them. */
    private List<Untold.News> due(Transaction tx, UUID resourceId) {
        List<UUID> members =
                membersOf(near(tx, resourceId).stream().filter(this::isDue).toList());
        return members.isEmpty()
                ? List.of()
                : upcoming(tx, resourceId)
                        .filter(news -> members.contains(news.member().id()))
                        .filter(news -> isDue(news) || !news.topics().contains(Topic.NOT_MOVED))
                        .toList();
    }

    private List<Untold.News> newDetails(Transaction tx, @Nullable UUID resourceId) {
        return upcoming(tx, resourceId)
                .filter(news -> !news.onlyDetails().topics().isEmpty())
                .toList();
    }

    private Stream<Untold.News> upcoming(Transaction tx, @Nullable UUID resourceId) {
        return untold(tx).find(new Filter(null, resourceId, null, clock.instant(), null)).stream();
    }

    private void forEachResource(List<Untold.News> news, BiConsumer<Transaction, UUID> work) {
        for (UUID id : news.stream().map(one -> one.resource().id()).distinct().toList()) {
            transactions.run(tx -> {
                tx.resources().lockWithShared(List.of(id));
                work.accept(tx, id);
            });
        }
    }

    /** Reads the news twice, because locking the members also ends requests that have expired. */
    private void send(Transaction tx, UUID resourceId, Supplier<List<Untold.News>> news) {
        List<UUID> members = membersOf(news.get());
        BookingLocks locks = lifecycle.lockToBook(tx, resourceId, members);
        news.get().stream()
                .collect(Collectors.groupingBy(one -> one.member().id()))
                .forEach((id, own) -> {
                    if (members.contains(id) && !locks.isErased(id)) {
                        new NewsEmails(tx, clock.instant()).send(locks.member(id), own);
                    }
                });
    }

    private static List<UUID> membersOf(List<Untold.News> news) {
        return news.stream().map(one -> one.member().id()).distinct().toList();
    }

    private Untold untold(Transaction tx) {
        return new Untold(tx, clock.instant());
    }
}
