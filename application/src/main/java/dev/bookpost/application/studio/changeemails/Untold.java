package dev.bookpost.application.studio.changeemails;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.changepolicy.ChangePolicy;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.NoticeRepository;
import dev.bookpost.domain.studio.notice.NoticeRepository.BookedTime;
import dev.bookpost.domain.studio.notice.NoticeRepository.Known;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the members whose session is not what they expect. It compares each live booking with its resource as it is now,
 * so it does not matter which edit, or which release, made the difference.
 *
 * <p>Changing the room from A to B and back to A sends nothing, and the same goes for the other details. However,
 * a member who was told about room B in between, for example by a reminder, is told about room A. Entering the studio's
 * first address or adding a translation does not count as a new location.
 *
 * <p>{@code booking_notice} and {@code booking_change} say what each member knows. The call list, the settings pages
 * and the job that emails a day ahead all read the result. Once a change has an email, a row in {@code member_call}
 * follows its state.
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

        /** Whether it includes a new place, teacher or time zone. */
        public boolean hasNewDetails() {
            return topics.stream().anyMatch(known.changed()::contains);
        }

        /** Identifies this news until the next change. It is negative, unlike the id of a stored call. */
        public long id() {
            // Unlike a new room or teacher, a new time zone or studio address does not revise the booking.
            String zone = resource.ownRules().zone().getId();
            Map<String, String> address =
                    new TreeMap<>(resource.studio().address().byLanguage());
            String facts = List.of(booking.id(), booking.revision(), time(), topics, zone, address)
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
        NoticeRepository notices = tx.notices();
        Map<Booking, Member> bookings = filter.memberId() == null
                ? tx.bookings().liveAtAny(byResource(times(filter, Untold::mayHaveNews)))
                : tx.bookings().withMembers(filter);
        Map<UUID, Known> records = bookings.isEmpty() ? Map.of() : notices.known(List.copyOf(bookings.keySet()));
        Function<UUID, Resource> resources =
                tx.resources().lookupOf(bookings.keySet().stream().map(Booking::resourceId));
        Set<UUID> awaitingCall = notices.awaitingCall(bookings.keySet().stream()
                .filter(booking -> requireNonNull(records.get(booking.id())).calledOff())
                .filter(booking -> !resources.apply(booking.resourceId()).isCalledOff(booking.slot()))
                .map(Booking::id)
                .toList());
        List<News> found = new ArrayList<>();
        bookings.forEach((booking, member) -> {
            Known known = requireNonNull(records.get(booking.id()));
            if (booking.state().isLive() && isExpected(booking, known)) {
                Resource resource = resources.apply(booking.resourceId());
                found.add(new News(booking, resource, member, known, topics(booking, resource, known, awaitingCall)));
            }
        });
        return found;
    }

    private static Map<UUID, List<Slot>> byResource(List<BookedTime> times) {
        return times.stream()
                .collect(Collectors.groupingBy(
                        BookedTime::resourceId, Collectors.mapping(BookedTime::slot, Collectors.toList())));
    }

    private static boolean mayHaveNews(Resource resource, BookedTime time) {
        return time.hasRecords()
                || resource.isCalledOff(time.slot())
                || !ChangePolicy.currentTime(resource, time.slot()).equals(time.slot());
    }

    /** Returns the upcoming times that take place and may have new details, without loading their bookings. */
    public List<BookedTime> timesWithRecords(@Nullable UUID resourceId) {
        return times(
                new Filter(null, resourceId, null, now, null),
                (resource, time) ->
                        time.hasRecords() && !time.slot().start().isBefore(now) && !resource.isCalledOff(time.slot()));
    }

    private List<BookedTime> times(Filter filter, BiPredicate<Resource, BookedTime> wanted) {
        List<BookedTime> times = tx.notices().times(filter);
        Function<UUID, Resource> resources =
                tx.resources().lookupOf(times.stream().map(BookedTime::resourceId));
        return times.stream()
                .filter(time -> wanted.test(resources.apply(time.resourceId()), time))
                .toList();
    }

    /** A change that is made after a session has begun says nothing about that session. */
    private boolean isExpected(Booking booking, Known known) {
        return !ChangePolicy.isAttended(booking)
                && (!booking.slot().start().isBefore(now) || known.noticedAt() != null);
    }

    private static List<Topic> topics(Booking booking, Resource resource, Known known, Set<UUID> awaitingCall) {
        if (resource.isCalledOff(booking.slot())) {
            return known.calledOff() ? List.of() : List.of(Topic.CALLED_OFF);
        }
        Set<Topic> topics = new TreeSet<>(known.changed());
        if (known.calledOff() && !awaitingCall.contains(booking.id())) {
            topics.add(Topic.RESTORED);
        }
        if (!known.end()
                .equals(ChangePolicy.currentTime(resource, booking.slot()).end())) {
            topics.add(Topic.LENGTH);
        }
        return List.copyOf(topics);
    }

    /** Records that the news has been emailed, listed or told. Its resource must be locked. */
    public void markTold(News news) {
        Known known = news.known();
        List<Topic> told = news.topics();
        Known updated = new Known(
                told.contains(Topic.CALLED_OFF) || (known.calledOff() && !told.contains(Topic.RESTORED)),
                told.contains(Topic.LENGTH) ? news.time().end() : known.end(),
                known.changed(),
                null,
                0);
        NoticeRepository notices = tx.notices();
        if (!updated.equals(known)) {
            notices.save(news.booking(), updated);
        }
        if (news.hasNewDetails()) {
            notices.clearChanges(news.booking());
        }
    }
}
