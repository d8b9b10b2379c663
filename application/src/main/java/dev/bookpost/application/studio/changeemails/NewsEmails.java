package dev.bookpost.application.studio.changeemails;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.Remarks;
import dev.bookpost.application.studio.emails.BookingEmails;
import dev.bookpost.application.studio.heldseats.HeldSeatReader;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.heldseats.SafeSessions;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.DetailsNotice;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Emails what {@link Untold} found, and has the call list follow those emails.
 *
 * <p>A member's emails about one resource's new details, called-off dates and moved sessions are sent in order, and
 * each says when it was decided. A dead one cannot be retried once a later one exists, because its outdated details
 * would arrive last. The member stays on the call list instead.
 */
@NullMarked
public record NewsEmails(BookingLocks locks, Instant now) {
    /**
     * Returns an email in the group that keeps a member's notices about one resource in order. It expires when the last
     * of its times ends.
     */
    public static NewMail inOrder(
            String kind, UUID reference, Resource resource, Member member, Record contents, List<Slot> slots) {
        String group = groupOf(resource.id(), member.id());
        Instant expiresAt = slots.getLast().end();
        return new NewMail(kind, reference, group, member.email(), member.locale(), contents, null, expiresAt);
    }

    static String groupOf(UUID resourceId, UUID memberId) {
        return "news:" + resourceId + ":" + memberId;
    }

    /** Sends news about one locked resource to a locked member. Dates with the same topics share an email. */
    public void send(Member member, List<Untold.News> news) {
        Transaction tx = locks.tx();
        for (List<Untold.News> dates : news.stream()
                .collect(Collectors.groupingBy(Untold.News::topics, LinkedHashMap::new, Collectors.toList()))
                .values()) {
            if (member.hasEmail()) {
                tx.outbox().add(compose(member, dates));
            }
            tx.calls()
                    .follow(
                            member,
                            dates.getFirst().booking().id(),
                            dates.stream()
                                    .flatMap(date -> date.changes().stream())
                                    .toList());
        }
        news.forEach(new Untold(tx, now)::markTold);
    }

    /** Says that a booking's time is called off, whether or not its member has been told before. */
    void sendCalledOff(Booking booking, Member member) {
        locks.tx().outbox().add(compose(member, List.of(booking), List.of(Topic.CALLED_OFF), List.of()));
    }

    private NewMail compose(Member member, List<Untold.News> dates) {
        List<Booking> revised = dates.stream()
                .filter(Untold.News::hasNewDetails)
                .map(date -> locks.seats().revise(locks.lock(date.booking())))
                .toList();
        return compose(
                member,
                dates.stream().map(Untold.News::booking).toList(),
                dates.getFirst().topics(),
                revised);
    }

    private NewMail compose(Member member, List<Booking> dates, List<Topic> topics, List<Booking> revised) {
        Resource resource = locks.resource(dates.getFirst().resourceId());
        Locale locale = member.locale();
        BookingFacts facts = new BookingFacts(locks.tx());
        List<Slot> slots = dates.stream().map(Booking::slot).distinct().toList();
        Texts texts = new Texts(locale);
        List<String> details = topics.contains(Topic.CALLED_OFF)
                ? explainCalledOff(resource, slots, texts)
                : describe(
                        resource,
                        slots,
                        topics.contains(Topic.RESTORED) ? dates : List.of(),
                        new Remarks(facts, texts));
        List<String> substitute = topics.contains(Topic.REGULAR_TEACHER) && slots.size() == 1
                ? new Remarks(facts, texts).substituting(resource, slots.getFirst())
                : List.of();
        String detail = Stream.concat(substitute.stream(), details.stream()).collect(Collectors.joining(" "));
        Notice notice = BookingEmails.notice(resource, locale, slots, detail, "/bookings", now);
        DetailsNotice contents = new DetailsNotice(
                notice,
                facts.emailedEntries(revised, resource, locale),
                topics.stream().map(Topic::name).toList());
        return inOrder(DetailsNotice.KIND, dates.getFirst().id(), resource, member, contents, slots);
    }

    /** While her bookings were called off, the member may have booked something else in place of those that are restored. */
    private List<String> describe(Resource resource, List<Slot> slots, List<Booking> restored, Remarks remarks) {
        return Stream.of(
                        remarks.overlaps(restored, now),
                        remarks.newLength(resource, slots),
                        remarks.teachersAndPlace(resource, slots))
                .flatMap(List::stream)
                .toList();
    }

    /** Names the seats that are held in place of these dates, which are in order, and the reasons of their closures. */
    public List<String> explainCalledOff(Resource resource, List<Slot> dates, Texts texts) {
        TimeRules rules = resource.rules();
        SafeSessions holds = new HeldSeatReader(locks.tx(), now).safeSessionsNear(resource, dates);
        String held = dates.stream()
                .flatMap(holds::safeSessions)
                .distinct()
                .sorted()
                .map(new Times(texts, rules.zone())::dayAndClock)
                .collect(Collectors.joining(" / "));
        String reasons = rules.closures().stream()
                .filter(closure -> dates.stream().anyMatch(rules.withOnlyClosures(List.of(closure))::isClosed))
                .flatMap(closure -> Stream.ofNullable(closure.reason()))
                .distinct()
                .collect(Collectors.joining(" / "));
        List<String> sentences = new ArrayList<>();
        if (!held.isEmpty() && !resource.archived()) {
            sentences.add(texts.get("remark.held", held));
        }
        if (!reasons.isEmpty()) {
            sentences.add(texts.get("remark.reason", reasons));
        }
        return sentences;
    }
}
