package dev.bookpost.application.booking.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.Transaction;
import dev.bookpost.domain.booking.Booking;
import dev.bookpost.domain.booking.BookingRepository.Filter;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.member.Member;
import dev.bookpost.domain.studio.internal.CallRepository.Change;
import dev.bookpost.domain.studio.internal.CallRepository.Topic;
import dev.bookpost.domain.studio.internal.ChangePolicy;
import dev.bookpost.domain.studio.internal.NoticeRepository;
import dev.bookpost.domain.studio.internal.NoticeRepository.Known;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the members whose session is not what they expect. It compares each live booking with its resource as it is now,
 * so it does not matter which edit, or which release, made the difference.
 */
@NullMarked
public record Untold(Transaction tx, Instant now) {
    /** From this long before a session, its members are emailed or listed without a decision by staff. */
    public static final Duration LEAD = Duration.ofHours(24);

    public static final Duration TIME_TO_DECIDE = Duration.ofMinutes(10);

    /** What a member has yet to hear about one booking. */
    public record News(Booking booking, Resource resource, Member member, Known known, List<Topic> topics) {
        public Slot time() {
            return ChangePolicy.currentTime(resource, booking.slot());
        }

        public List<Change> changes() {
            return topics.stream().map(topic -> Change.of(topic, booking)).toList();
        }

        /** Leaves out whether and until when the session takes place, which staff cannot choose to withhold. */
        public News onlyDetails() {
            return new News(
                    booking,
                    resource,
                    member,
                    known,
                    topics.stream().filter(known.changed()::contains).toList());
        }

        /** Identifies this news on the call list. It is negative, unlike the id of a stored entry. */
        public long id() {
            // Unlike a new place or teacher, a new time zone does not revise the booking.
            String zone = resource.ownRules().zone().getId();
            String facts = List.of(booking.id(), booking.revision(), time(), topics, zone)
                    .toString();
            return UUID.nameUUIDFromBytes(facts.getBytes(UTF_8)).getMostSignificantBits() | Long.MIN_VALUE;
        }
    }

    /** Returns the news about the bookings that match, by start. */
    public List<News> find(Filter filter) {
        return compare(filter).stream().filter(news -> !news.topics().isEmpty()).toList();
    }

    public Optional<News> about(Booking booking) {
        Slot slot = booking.slot();
        return find(new Filter(null, booking.resourceId(), booking.memberId(), slot.start(), slot.end())).stream()
                .filter(news -> news.booking().id().equals(booking.id()))
                .findFirst();
    }

    /** Like {@link #find}, but includes bookings without topics, such as those whose change was undone. */
    public List<News> compare(Filter filter) {
        List<News> found = new ArrayList<>();
        Map<UUID, Resource> resources = new HashMap<>();
        NoticeRepository.of(tx)
                .ifPresent(notices -> notices.times(filter).forEach(time -> {
                    if (!resources.containsKey(time.resourceId())) {
                        tx.resources().all().forEach(resource -> resources.put(resource.id(), resource));
                    }
                    found.addAll(compare(notices, requireNonNull(resources.get(time.resourceId())), time));
                }));
        found.removeIf(news -> filter.memberId() != null
                && !filter.memberId().equals(news.member().id()));
        return found;
    }

    private List<News> compare(NoticeRepository notices, Resource resource, NoticeRepository.BookedTime time) {
        Slot slot = time.slot();
        if (!time.hasRecords()
                && !resource.isCalledOff(slot)
                && ChangePolicy.currentTime(resource, slot).equals(slot)) {
            return List.of();
        }
        Map<UUID, Known> records = notices.known(time);
        List<News> found = new ArrayList<>();
        tx.bookings().liveAt(resource.id(), slot).forEach((booking, member) -> {
            Known known = records.get(booking.id()); // null if it was booked since the first query
            if (known != null && isExpected(booking, known)) {
                found.add(new News(booking, resource, member, known, topics(notices, booking, resource, known)));
            }
        });
        return found;
    }

    /** A change that is made after a session has begun says nothing about that session. */
    private boolean isExpected(Booking booking, Known known) {
        return !ChangePolicy.isAttended(booking)
                && (!booking.slot().start().isBefore(now) || known.noticedAt() != null);
    }

    private static List<Topic> topics(NoticeRepository notices, Booking booking, Resource resource, Known known) {
        if (resource.isCalledOff(booking.slot())) {
            return known.calledOff() ? List.of() : List.of(Topic.NOT_MOVED);
        }
        Set<Topic> topics = new TreeSet<>(known.changed());
        if (known.calledOff() && !notices.awaitsCall(booking.id())) {
            topics.add(Topic.RESTORED);
        }
        if (!known.end()
                .equals(ChangePolicy.currentTime(resource, booking.slot()).end())) {
            topics.add(Topic.LENGTH);
        }
        return List.copyOf(topics);
    }

    /** Records that the news has been emailed, listed, told or waived. Its resource must be locked. */
    public void settle(News news) {
        Known known = news.known();
        List<Topic> told = news.topics();
        Known updated = new Known(
                told.contains(Topic.NOT_MOVED) || (known.calledOff() && !told.contains(Topic.RESTORED)),
                told.contains(Topic.LENGTH) ? news.time().end() : known.end(),
                known.changed().stream()
                        .filter(detail -> !told.contains(detail))
                        .collect(Collectors.toSet()),
                null);
        NoticeRepository.of(tx).orElseThrow().save(news.booking(), updated);
    }
}
