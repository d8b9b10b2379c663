package dev.bookpost.application.studio.classmove;

import dev.bookpost.application.studio.bookingfacts.BookingFacts;
import dev.bookpost.application.studio.bookingfacts.Remarks;
import dev.bookpost.application.studio.changeemails.NewsEmails;
import dev.bookpost.application.studio.changeemails.Untold;
import dev.bookpost.application.studio.classmove.ClassMoves.Obstacle;
import dev.bookpost.application.studio.emails.BookingEmails;
import dev.bookpost.application.studio.lifecycle.BookingLocks;
import dev.bookpost.domain.outbox.contents.NewMail;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingState.Status;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.emails.BookingMails;
import dev.bookpost.domain.studio.hours.Workshop;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.notice.CallRepository.Topic;
import dev.bookpost.domain.studio.notice.Notice;
import dev.bookpost.domain.studio.notice.SummaryNotice;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.text.Times;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Collects what a class's move means for one member, and sends it as one email. Dates that keep an old length get another. */
@NullMarked
final class ClassMoveEmail {
    private static final Comparator<Slot> BY_START = Comparator.comparing(Slot::start);

    private final List<Slot> oldTimes = new ArrayList<>();
    private final List<Booking> bookings = new ArrayList<>();
    private final List<Slot> waitlists = new ArrayList<>();
    private final List<Booking> stayed = new ArrayList<>();
    private final Set<Obstacle> obstacles = EnumSet.noneOf(Obstacle.class);
    private final List<Booking> withOldLength = new ArrayList<>();
    private final List<Change> changes = new ArrayList<>();

    void add(Slot before, Booking moved) {
        oldTimes.add(before);
        bookings.add(moved);
        changes.add(Change.ofMove(before, moved));
    }

    void addStayed(Resource resource, Booking booking, Obstacle why) {
        if (!resource.isCalledOff(booking.slot())) {
            withOldLength.add(booking);
            return;
        }
        obstacles.add(why);
        stayed.add(booking);
        changes.add(Change.of(Topic.CALLED_OFF, booking));
    }

    void addWaiting(WaitlistEntry before, Slot after) {
        changes.add(new Change(
                Topic.WAITLIST_MOVED,
                before.resourceId(),
                null,
                after,
                before.slot().start()));
        oldTimes.add(before.slot());
        waitlists.add(after);
    }

    void send(BookingLocks locks, Resource resource, Member member, Instant now) {
        Transaction tx = locks.tx();
        Untold untold = new Untold(tx, now);
        new NewsEmails(locks, now)
                .send(
                        member,
                        withOldLength.stream()
                                .flatMap(booking -> untold.about(booking).stream())
                                .toList());
        List<Untold.News> calledOff = stayed.stream()
                .flatMap(booking -> untold.about(booking).stream())
                .toList();
        if (oldTimes.isEmpty()) {
            new NewsEmails(locks, now).send(member, calledOff);
            return;
        }
        calledOff.forEach(untold::markTold);
        if (member.hasEmail()) {
            enqueue(locks, resource, member, now);
        }
        tx.calls().follow(member, reference(member), changes);
    }

    private UUID reference(Member member) {
        return bookings.isEmpty() ? member.id() : bookings.getFirst().id();
    }

    private void enqueue(BookingLocks locks, Resource resource, Member member, Instant now) {
        Transaction tx = locks.tx();
        BookingFacts facts = new BookingFacts(tx);
        if (changes.size() == 1 && bookings.size() == 1 && isConfirmed(bookings.getFirst())) {
            Booking only = bookings.getFirst();
            NewMail usual = BookingMails.about(only, oldTimes.getFirst(), resource, member, null);
            new BookingEmails(facts).sendUpdate(usual, facts.policy(only, resource), true);
            return;
        }
        Locale locale = member.locale();
        Texts texts = new Texts(locale);
        List<Slot> slots = Stream.concat(bookings.stream().map(Booking::slot), waitlists.stream())
                .distinct()
                .sorted(BY_START)
                .toList();
        Times times = new Times(texts, resource.rules().zone());
        List<String> sentences =
                describe(times, Workshop.onlySession(resource.ownRules(), now).isPresent());
        sentences.addAll(new Remarks(facts, texts).overlaps(bookings, now));
        sentences.addAll(new Remarks(facts, texts).teachersAndPlace(resource, slots));
        String detail = String.join(" ", sentences);
        if (!stayed.isEmpty()) {
            detail += "\n\n" + describeStayed(new NewsEmails(locks, now), resource, times);
        }
        Notice notice = BookingEmails.notice(resource, locale, slots, detail, "/bookings", now);
        SummaryNotice contents = new SummaryNotice(notice, facts.emailedEntries(bookings, resource, locale));
        tx.outbox()
                .add(NewsEmails.inOrder(
                        SummaryNotice.CLASS_MOVED, reference(member), resource, member, contents, slots));
    }

    private String describeStayed(NewsEmails news, Resource resource, Times times) {
        Texts texts = times.texts();
        List<Slot> dates = stayed.stream().map(Booking::slot).toList();
        List<String> sentences = new ArrayList<>(List.of(
                texts.get("class-moved.stayed", join(dates, slot -> times.dayAndClock(slot.start())))));
        obstacles.forEach(why -> sentences.add(texts.get("obstacle." + why)));
        sentences.add(texts.get("class-moved.stayed.free"));
        sentences.addAll(news.explainCalledOff(resource, dates, texts));
        return String.join(" ", sentences);
    }

    /** A workshop's previous time is named by its date, because the new one may have the same weekday and hour. */
    private List<String> describe(Times times, boolean isWorkshop) {
        Texts texts = times.texts();
        String before = join(
                oldTimes,
                slot -> isWorkshop
                        ? times.dayAndClock(slot.start())
                        : times.format("class-moved.time", slot.start().atZone(times.zone())));
        List<String> sentences = new ArrayList<>(List.of(texts.get("class-moved.before", before)));
        if (!bookings.isEmpty()) {
            sentences.add(texts.get(stayed.isEmpty() ? "class-moved.booked" : "class-moved.partly"));
        }
        if (!bookings.stream().allMatch(ClassMoveEmail::isConfirmed)) {
            sentences.add(texts.get("class-moved.pending"));
        }
        if (!waitlists.isEmpty()) {
            sentences.add(texts.get("class-moved.waiting", join(waitlists, slot -> times.day(slot.start()))));
        }
        return sentences;
    }

    private static String join(List<Slot> slots, Function<Slot, String> format) {
        return slots.stream().sorted(BY_START).map(format).distinct().collect(Collectors.joining(", "));
    }

    private static boolean isConfirmed(Booking booking) {
        return booking.state().status() == Status.CONFIRMED;
    }
}
