package dev.bookpost.application.studio.classmove;

import dev.bookpost.application.studio.heldseats.ChangedSessions;
import dev.bookpost.application.studio.resource.ChangedDetails;
import dev.bookpost.domain.studio.Transaction;
import dev.bookpost.domain.studio.Transactions;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.SharedSchedule;
import dev.bookpost.domain.studio.heldseats.HeldSeats;
import dev.bookpost.domain.studio.heldseats.SafeSessions;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.text.Texts;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.ScheduleRepository.Successor;
import dev.bookpost.domain.studio.waitlist.WaitlistEntry;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Says what staff may not expect of an edit before it is saved. A warning is a catalogue key with its arguments. */
@NullMarked
public record EditWarnings(Transactions transactions, Clock clock) {
    private static final Pattern LINK = Pattern.compile("(?i)https?://\\S+|\\w\\.[a-z]{2,}/\\S+");

    /** Takes the example that the form started with, and the resource that it adds. */
    public List<String> ofNew(Resource example, Resource added, Texts texts) {
        TimetableWarnings timetable = new TimetableWarnings(example, added, texts, clock.instant());
        return Stream.of(
                        timetable.crowdedCourse(),
                        timetable.wrongEnds(),
                        timetable.clashes(
                                period -> transactions.call(tx -> tx.bookings().sharedSchedule(period))),
                        ofLocation(example, added))
                .flatMap(List::stream)
                .toList();
    }

    public List<String> of(Resource before, Resource after, Texts texts) {
        Instant now = clock.instant();
        Filter upcoming = new Filter(null, after.id(), null, now, null);
        return transactions.call(tx -> {
            List<WaitlistEntry> entries = tx.waitlists().list(upcoming);
            HeldSeats plan = new ChangedSessions(tx, before, after, now).plan();
            WaitlistTimes times = new WaitlistTimes(tx, entries, now);
            times.assume(plan);
            long waiting = entries.stream()
                    .filter(entry -> times.isCalledOff(after, entry.slot()))
                    .count();
            Map<Slot, Integer> booked = tx.bookings().countLiveByTime(upcoming);
            long leftOut = booked.entrySet().stream()
                    .filter(time -> isLeftOut(before, plan, time.getKey().start(), now))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            long shifted = booked.entrySet().stream()
                    .filter(time -> ChangedDetails.showsOtherTime(before, after, time.getKey()))
                    .mapToLong(Map.Entry::getValue)
                    .sum();
            TimetableWarnings timetable = new TimetableWarnings(before, plan.resource(), texts, now);
            return Stream.of(
                            timetable.crowdedCourse(),
                            timetable.wrongEnds(),
                            timetable.clashes(tx.bookings()::sharedSchedule),
                            timetable.overbooked(booked),
                            counted(after.isClass() ? "warning.days" : "warning.days.stay", leftOut),
                            counted("warning.waitlist", waiting),
                            counted(
                                    "warning.taken",
                                    restoredButTaken(before, plan.resource(), booked, tx.bookings()::sharedSchedule)),
                            counted("warning.blocked", blockedAtNewTime(tx, before, plan, booked)),
                            counted("warning.zone", shifted),
                            ofLocation(before, after))
                    .flatMap(List::stream)
                    .toList();
        });
    }

    private static boolean isLeftOut(Resource before, HeldSeats plan, Instant start, Instant now) {
        Resource after = plan.resource();
        return start.isAfter(now)
                && before.ownRules().isWithinDays(start)
                && !after.ownRules().isWithinDays(start)
                && plan.replacing(start).isEmpty();
    }

    /** Counts the bookings for which an edit holds seats in a new session whose teacher or room another resource has. */
    private long blockedAtNewTime(Transaction tx, Resource before, HeldSeats plan, Map<Slot, Integer> booked) {
        Resource after = plan.resource();
        List<Successor> added = plan.inSessions()
                .filter(next -> !before.hasSessionAt(next.newStart()))
                .toList();
        SharedSchedule schedule = SafeSessions.scheduleFor(after, added, tx.bookings()::sharedSchedule);
        Set<Instant> blocked = added.stream()
                .filter(next -> schedule.blocks(after, after.sessionAt(next.newStart()), clock.instant()))
                .map(Successor::oldStart)
                .collect(Collectors.toSet());
        return booked.entrySet().stream()
                .filter(time -> blocked.contains(time.getKey().start()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Counts the called-off bookings that an edit restores, and whose teacher or room another resource has taken meanwhile. */
    private long restoredButTaken(
            Resource before, Resource after, Map<Slot, Integer> booked, Function<Slot, SharedSchedule> schedules) {
        Instant now = clock.instant();
        List<Slot> restored = booked.keySet().stream()
                .filter(slot -> before.isCalledOff(slot) && !after.isCalledOff(slot))
                .toList();
        if (restored.isEmpty() || !after.requirements().isShared()) {
            return 0;
        }
        SharedSchedule schedule = schedules.apply(after.ownRules().withBreak(WaitlistTimes.spanning(restored)));
        return restored.stream()
                .filter(slot -> schedule.blocks(after, slot, now))
                .mapToLong(slot -> booked.getOrDefault(slot, 0))
                .sum();
    }

    private long restoredButTaken(Transaction tx, Studio after) {
        if (after.closures().containsAll(tx.resources().studio().closures())) {
            return 0;
        }
        Map<UUID, Map<Slot, Integer>> booked =
                tx.bookings().countLiveByResource(new Filter(null, null, null, clock.instant(), null));
        return tx.resources().all().stream()
                .mapToLong(resource -> restoredButTaken(
                        resource,
                        resource.withStudio(after),
                        booked.getOrDefault(resource.id(), Map.of()),
                        period -> tx.bookings().sharedSchedule(period).withStudio(after)))
                .sum();
    }

    public List<String> of(Studio after) {
        return transactions.call(tx -> {
            List<WaitlistEntry> entries = tx.waitlists().list(new Filter(null, null, null, clock.instant(), null));
            Function<UUID, Resource> resources =
                    tx.resources().lookupOf(entries.stream().map(WaitlistEntry::resourceId));
            long waiting = entries.stream()
                    .filter(entry -> resources
                            .apply(entry.resourceId())
                            .ownRules()
                            .withOnlyClosures(after.closures())
                            .isClosed(entry.slot()))
                    .count();
            return Stream.of(
                            counted("warning.waitlist", waiting), counted("warning.taken", restoredButTaken(tx, after)))
                    .flatMap(List::stream)
                    .toList();
        });
    }

    private static List<String> ofLocation(Resource before, Resource after) {
        return links(before).containsAll(links(after)) ? List.of() : List.of("warning.link");
    }

    private static List<String> links(Resource resource) {
        return Texts.LANGUAGES.stream()
                .flatMap(locale -> LINK.matcher(resource.place(locale)).results())
                .map(MatchResult::group)
                .toList();
    }

    /** Keeps a name from being read as a separator: a bar separates arguments, and a comma without a space separates warnings. */
    static String argument(String name) {
        return name.replace('|', '¦').replaceAll(",(?! )", ", ");
    }

    private static List<String> counted(String key, long count) {
        return count == 0 ? List.of() : List.of(key + "|" + count);
    }
}
