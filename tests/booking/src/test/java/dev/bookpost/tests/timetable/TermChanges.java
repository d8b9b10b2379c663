package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.booking.TestStudio;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The part of {@link StudioChangesPropertyTest} in which daily classes compete for two teachers and two rooms. Staff end classes, add their
 * successors, and call off and restore times, while a member books. She fills no class, so only a teacher or room can be in her way.
 */
final class TermChanges {

    private static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");
    private static final int CLASSES_IN_USE = 3;

    private final TestStudio studio;
    private final Clock clock;
    private final Random random;
    private final Member owner;
    private final Member member;
    private final List<UUID> classes = new ArrayList<>();

    /** How often a booking took the teacher or room of a called-off one, and how many conflicts restoring has caused. */
    int takenOver;

    int restoredConflicts;

    TermChanges(TestStudio studio, Clock clock, long seed) {
        this.studio = studio;
        this.clock = clock;
        this.random = new Random(seed);
        this.owner = studio.operator.member();
        this.member = studio.member("Regular").member();
        addClass("'teacher': 'Kim', 'room': 'A'");
        addClass("'teacher': 'Lee', 'room': 'B'");
    }

    /** Takes one random step, and checks that it booked no teacher or room twice, unless it restored one of the two bookings. */
    void step(String description) {
        List<Visit> before = upcoming();
        UUID id = classes.get(classes.size() - 1 - random.nextInt(Math.min(classes.size(), CLASSES_IN_USE)));
        switch (random.nextInt(16)) {
            case 0 -> endAndAddSuccessor(id);
            case 1 -> edit(id, "'closures': [{'from': '%1$s', 'to': '%1$s'}]".formatted(nearDay()));
            case 2 -> edit(id, random.nextBoolean() ? "'archived': true" : hours());
            case 3, 4, 5 -> edit(id, "'archived': false, 'closures': [], 'lastDay': null");
            case 6 -> moveBookings(id);
            default -> book(id, before, description);
        }
        Set<UUID> wereCalledOff = before.stream()
                .filter(TermChanges::isCalledOff)
                .map(visit -> visit.booking().id())
                .collect(Collectors.toSet());
        Set<Set<Visit>> known = conflicts(before);
        for (Set<Visit> pair : conflicts(upcoming())) {
            if (known.stream().noneMatch(old -> times(old).equals(times(pair)))) {
                assertThat(pair)
                        .as("a teacher or room that is booked twice %s", description)
                        .anyMatch(
                                visit -> wereCalledOff.contains(visit.booking().id())
                                        && times(before).containsAll(times(Set.of(visit))));
                restoredConflicts++;
            }
        }
    }

    private void endAndAddSuccessor(UUID id) {
        Resource old = studio.useCases.resources().get(id);
        LocalDate first = nearDay();
        edit(id, "'firstDay': null, 'lastDay': '" + first.minusDays(1) + "'");
        String teacher = random.nextBoolean() ? old.requirements().teacher() : "Lee";
        addClass("'teacher': '%s', 'room': '%s', 'firstDay': '%s'"
                .formatted(teacher, old.requirements().room(), first));
    }

    private void addClass(String fields) {
        classes.add(studio.resource("'capacity': 500, 'lengths': [60], 'everyMinutes': 60, 'breakMinutes': 10, "
                + fields + ", " + hours()));
    }

    private void book(UUID id, List<Visit> booked, String description) {
        Resource resource = studio.useCases.resources().get(id);
        for (Slot slot : resource.scheduledOn(nearDay())) {
            List<Visit> rivals = booked.stream()
                    .filter(other -> compete(resource, slot, other))
                    .toList();
            List<Visit> held = booked.stream().flatMap(this::heldSeats).toList();
            boolean isInUse = Stream.concat(booked.stream(), held.stream())
                    .anyMatch(own -> own.resource().id().equals(id)
                            && own.booking().slot().equals(slot));
            boolean isKept =
                    !isInUse && held.stream().anyMatch(other -> compete(resource, slot, other) && !isCalledOff(other));
            boolean isBooked = tryToBook(id, slot);
            assertThat(isBooked)
                    .as(
                            "booked although these have the teacher or room, or refused without them, %s: %s",
                            description, rivals)
                    .isEqualTo(!isKept && rivals.stream().allMatch(TermChanges::isCalledOff));
            takenOver += isBooked && !rivals.isEmpty() ? 1 : 0;
        }
    }

    /** Returns a booking as it would be in each session that holds a seat for it. */
    private Stream<Visit> heldSeats(Visit visit) {
        Booking booking = visit.booking();
        return studio
                .db
                .fetch(
                        "select new_start from session_successor where resource_id = ? and old_start = ?::timestamptz and not cancelled",
                        booking.resourceId(),
                        booking.slot().start().toString())
                .getValues(0, Instant.class)
                .stream()
                .map(start -> booking.movedTo(booking.unit(), visit.resource().sessionAt(start), booking.state()))
                .map(moved -> new Visit(moved, visit.resource(), member));
    }

    private boolean tryToBook(UUID id, Slot slot) {
        try {
            studio.useCases.bookings().book(owner, new Bookings.Wish(id, member.id(), slot, "", null, false));
            return true;
        } catch (Refusal refusal) {
            assertThat(refusal.code()).isEqualTo(Refusal.Code.SLOT_TAKEN);
            return false;
        }
    }

    private void moveBookings(UUID id) {
        ClassMoves moves = studio.useCases.classMoves();
        moves.move(
                owner,
                id,
                moves.list(owner, id).stream()
                        .filter(old -> old.suggested() != null)
                        .collect(Collectors.toMap(ClassMoves.OldTime::from, ClassMoves.OldTime::suggested)));
    }

    private static Set<Set<Visit>> conflicts(List<Visit> visits) {
        List<Visit> takingPlace =
                visits.stream().filter(visit -> !isCalledOff(visit)).toList();
        Set<Set<Visit>> pairs = new HashSet<>();
        for (Visit one : takingPlace) {
            takingPlace.stream()
                    .filter(other -> compete(one.resource(), one.booking().slot(), other))
                    .forEach(other -> pairs.add(Set.of(one, other)));
        }
        return pairs;
    }

    private static Set<String> times(Collection<Visit> visits) {
        return visits.stream()
                .map(visit -> visit.booking().id() + " " + visit.booking().slot())
                .collect(Collectors.toSet());
    }

    private static boolean compete(Resource resource, Slot slot, Visit other) {
        return !resource.id().equals(other.resource().id())
                && resource.ownRules()
                        .withBreak(slot)
                        .overlaps(other.resource()
                                .ownRules()
                                .withBreak(other.booking().slot()))
                && (resource.requirements()
                                .teacher()
                                .equals(other.resource().requirements().teacher())
                        || resource.requirements()
                                .room()
                                .equals(other.resource().requirements().room()));
    }

    /** Decides from the timetable alone, which is enough for a booking that has not begun. */
    private static boolean isCalledOff(Visit visit) {
        Slot slot = visit.booking().slot();
        return !visit.resource()
                .scheduledOn(LocalDate.ofInstant(
                        slot.start(), visit.resource().rules().zone()))
                .contains(slot);
    }

    private List<Visit> upcoming() {
        return studio.useCases.bookings().upcoming(member);
    }

    private String hours() {
        LocalTime start = LocalTime.of(18, 0).plusMinutes(30L * random.nextInt(4));
        return DAYS.stream()
                .map(day -> "'%s': '%s-%s'".formatted(day, start, start.plusHours(1)))
                .collect(Collectors.joining(", ", "'hours': {", "}"));
    }

    private LocalDate nearDay() {
        return LocalDate.now(clock).plusDays(1 + random.nextInt(2));
    }

    private void edit(UUID id, String fields) {
        studio.operator
                .client()
                .send("PATCH", "/api/resources/" + id, "{" + fields + "}")
                .expect(200);
    }
}
