package dev.bookpost.tests.pass;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.booking.MoveOptions;
import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.application.studio.pass.Passes;
import dev.bookpost.application.studio.timetable.ClosedBookings;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A member loses a visit only by attending, not showing up, or a late change of their own under the terms they booked.
 * Random steps run against the service and against a ledger that knows only that rule, and the balances must agree.
 */
@Tag("slow")
class VisitsPropertyTest {
    private static final int VISITS = 1_000;
    private static final Duration TICK = Duration.ofMinutes(30);
    private static final List<Integer> SESSIONS = List.of(10, 14, 18);
    private static final MovableClock CLOCK = new MovableClock();

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("visits_property", CLOCK);

    /** What the ledger knows about a booking. */
    private static final class Entry {
        final UUID id;
        final Member member;
        Slot slot;
        int deadlineHours;
        boolean live = true;
        boolean usesVisit = true;
        boolean movedByStudio;
        boolean movedLate;
        boolean present;
        boolean retaken;

        Entry(Booking booking, Member member, int deadlineHours) {
            this.id = booking.id();
            this.member = member;
            this.slot = booking.slot();
            this.deadlineHours = deadlineHours;
        }
    }

    private final UseCases useCases = STUDIO.useCases;
    private final Member owner = STUDIO.operator.member();
    private final List<Member> members =
            List.of(STUDIO.member("First").member(), STUDIO.member("Second").member());
    private final List<Entry> ledger = new ArrayList<>();
    private final List<Slot> classClosures = new ArrayList<>();
    private final List<Slot> studioClosures = new ArrayList<>();
    private final UUID group = STUDIO.resource(
            "'capacity': 2, 'lengths': [60], 'requiresPass': true, 'freeCancelHours': 12, 'hours': " + hours(0));
    private final Random random = new Random();
    private int deadlineHours = 12;
    private int shiftMinutes;

    @AfterEach
    void reset() {
        STUDIO.db.execute("update studio set closures = '[]'");
        STUDIO.db.execute("update resource set closures = '[]'");
        CLOCK.now = TestStudio.NOW;
    }

    /** Between them, these seeds depend on a raised deadline, a move by staff and a closure. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 100, 101})
    void a_visit_is_lost_only_by_the_members_own_doing_in_short_runs(int seed) {
        run(seed, 70);
    }

    @Tag("full")
    @Tag("studio")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void a_visit_is_lost_only_by_the_members_own_doing_in_long_runs(int seed) {
        run(seed, 150);
    }

    static IntStream manySeeds() {
        return IntStream.range(100, 130);
    }

    @Test
    void a_closure_returns_the_visit_even_if_the_service_was_down_for_the_whole_booking() {
        Member member = members.getFirst();
        useCases.passes().issue(owner, member.id(), new Passes.NewPass(2, null, null, null), "key");
        for (int hour : List.of(14, 18)) {
            Slot slot = Slot.of(TestStudio.at(hour), Duration.ofHours(1));
            useCases.bookings().book(member, new Bookings.Wish(group, member.id(), slot, "", null, false));
        }
        CLOCK.now = TestStudio.at(16);
        useCases.resources().returnClosedVisits();
        patch("/api/resources/" + group, "'closures': [{'from': '2027-03-01', 'to': '2027-03-01'}]");

        CLOCK.now = TestStudio.at(90 * 24);
        useCases.resources().returnClosedVisits();

        assertThat(useCases.passes().of(owner, member.id()).getFirst().remaining())
                .as("the first class took place before the day was closed")
                .isEqualTo(1);
    }

    private void run(int seed, int steps) {
        random.setSeed(seed);
        useCases.resources().returnClosedVisits(); // the first run only records the time
        members.forEach(member ->
                useCases.passes().issue(owner, member.id(), new Passes.NewPass(VISITS, null, null, null), "key"));
        for (int step = 0; step < steps; step++) {
            try {
                step();
            } catch (Refusal refusal) {
                assertThat(refusal.code())
                        .isNotIn(Refusal.Code.INVALID_REQUEST, Refusal.Code.FORBIDDEN, Refusal.Code.PASS_REQUIRED);
            }
            ledger.stream().filter(entry -> !entry.live).forEach(this::refundIfClosed);
            for (Member member : members) {
                long used = ledger.stream()
                        .filter(entry -> entry.member.equals(member) && entry.usesVisit)
                        .count();
                assertThat(VISITS
                                - useCases.passes()
                                        .of(owner, member.id())
                                        .getFirst()
                                        .remaining())
                        .as("visits used after step %d of seed %d", step, seed)
                        .isEqualTo(used);
            }
        }
        assertThat(ledger).isNotEmpty();
    }

    private void step() {
        switch (random.nextInt(20)) {
            case 0, 1, 2 -> withBooking(this::cancelByMember);
            case 3 -> withBooking(this::moveByMember);
            case 4 -> withBooking(this::moveByStudio);
            case 5 -> withBooking(this::markOrCancelByStudio);
            case 6, 7 -> changeDeadline();
            case 8 -> closeOrReopen();
            case 9 -> cancelAsStudio();
            case 10 -> shiftClass();
            case 11, 12 -> passTime();
            default -> book();
        }
    }

    private void withBooking(Consumer<Entry> action) {
        List<Entry> ahead = ledger.stream().filter(this::isAhead).toList();
        if (!ahead.isEmpty()) {
            action.accept(pick(ahead));
        }
    }

    private void book() {
        Member member = pick(members);
        Bookings.Wish wish = new Bookings.Wish(group, member.id(), session(), "", null, false);
        Entry entry = new Entry(useCases.bookings().book(member, wish), member, deadlineHours);
        noteRetakenSeat(entry);
        ledger.add(entry);
    }

    /** Taking back a seat that was cancelled late costs no second visit, and giving it up again is late too. */
    private void noteRetakenSeat(Entry entry) {
        ledger.stream()
                .filter(old ->
                        !old.live && old.usesVisit && old.member.equals(entry.member) && old.slot.equals(entry.slot))
                .findFirst()
                .ifPresent(old -> {
                    old.usesVisit = false;
                    entry.retaken = true;
                });
    }

    private boolean isLate(Entry entry) {
        boolean studioChanged = entry.movedByStudio || isOffSchedule(entry) || isClosed(entry);
        Instant deadline = entry.slot.start().minus(Duration.ofHours(entry.deadlineHours));
        return !studioChanged && (entry.movedLate || entry.retaken || CLOCK.now.isAfter(deadline));
    }

    private void cancelByMember(Entry entry) {
        useCases.bookings()
                .cancel(random.nextBoolean() ? entry.member : owner, entry.id, null, null, ChangeConsent.of(true));
        assertThat(entry.present).isFalse();
        entry.live = false;
        entry.usesVisit &= isLate(entry);
    }

    private void moveByMember(Entry entry) {
        Slot slot = useCases.bookings()
                .reschedule(entry.member, entry.id, session(), MoveOptions.of(ChangeConsent.of(false)))
                .booking()
                .slot();
        if (!slot.equals(entry.slot)) {
            assertThat(entry.present).isFalse();
            entry.movedLate = isLate(entry);
            entry.movedByStudio = false;
            entry.slot = slot;
            entry.retaken = false;
            noteRetakenSeat(entry);
        }
    }

    private void moveByStudio(Entry entry) {
        noteStudioMove(
                entry,
                useCases.bookings()
                        .reschedule(owner, entry.id, session(), MoveOptions.of(ChangeConsent.of(false)))
                        .booking()
                        .slot());
    }

    private void noteStudioMove(Entry entry, Slot slot) {
        if (!slot.equals(entry.slot)) {
            entry.slot = slot;
            entry.movedByStudio = true;
            entry.present = false;
            entry.usesVisit = true;
            noteRetakenSeat(entry);
        }
    }

    private void markOrCancelByStudio(Entry any) {
        Entry next = ledger.stream()
                .filter(this::isAhead)
                .min(Comparator.comparing(entry -> entry.slot.start()))
                .orElseThrow();
        if (next.slot.start().isAfter(CLOCK.now.plusSeconds(3_600))) {
            useCases.bookings().cancel(owner, any.id, null, null, ChangeConsent.of(false));
            noteStudioCancellation(any);
        } else {
            Attendance attendance = pick(List.of(Attendance.values()));
            useCases.attendance().mark(owner, next.id, attendance);
            next.present = attendance == Attendance.PRESENT;
        }
    }

    private static void noteStudioCancellation(Entry entry) {
        entry.live = false;
        entry.usesVisit = false;
    }

    private void changeDeadline() {
        deadlineHours = pick(List.of(0, 2, 12, 24, 48));
        patch("/api/resources/" + group, "'freeCancelHours': " + deadlineHours);
        ledger.forEach(entry -> entry.deadlineHours = Math.min(entry.deadlineHours, deadlineHours));
    }

    private void closeOrReopen() {
        boolean wholeStudio = random.nextBoolean();
        List<Slot> closures = wholeStudio ? studioClosures : classClosures;
        boolean reopen = !closures.isEmpty() && random.nextBoolean();
        closures.clear();
        if (!reopen) {
            closures.add(Slot.of(session().start().truncatedTo(ChronoUnit.DAYS), Duration.ofDays(1)));
            // A closure that covers a running booking returns its visit at once.
            ledger.stream()
                    .filter(entry -> entry.slot.start().isBefore(CLOCK.now) && entry.slot.overlaps(closures.getFirst()))
                    .forEach(this::refundIfClosed);
        }
        String list = closures.stream()
                .map(closure -> "{'from': '%1$tF', 'to': '%1$tF'}"
                        .formatted(closure.start().atZone(ZoneOffset.UTC)))
                .collect(Collectors.joining(", "));
        patch(wholeStudio ? "/api/studio" : "/api/resources/" + group, "'closures': [" + list + "]");
    }

    private void cancelAsStudio() {
        List<Entry> ahead = ledger.stream().filter(this::isAhead).toList();
        if (random.nextBoolean()) {
            new ClosedBookings(STUDIO.transactions, useCases.approvals().lifecycle(), CLOCK)
                    .cancel(owner, group, null, null);
            ahead.stream()
                    .filter(entry -> isCalledOff(entry, CLOCK.now) && !entry.present)
                    .forEach(VisitsPropertyTest::noteStudioCancellation);
            return;
        }
        Slot slot = session();
        useCases.bookings().cancelAll(owner, group, slot, "The teacher is ill");
        if (studioClosures.stream().noneMatch(slot::overlaps)) {
            classClosures.add(slot);
        }
        ahead.stream().filter(entry -> entry.slot.overlaps(slot)).forEach(VisitsPropertyTest::noteStudioCancellation);
    }

    private void shiftClass() {
        shiftMinutes = 30 - shiftMinutes;
        patch("/api/resources/" + group, "'hours': " + hours(shiftMinutes));
        Duration shift = Duration.ofMinutes(shiftMinutes == 0 ? -30 : 30);
        classClosures.replaceAll(closed ->
                closed.length().toHours() == 1 ? Slot.of(closed.start().plus(shift), closed.length()) : closed);
        ledger.stream().filter(entry -> entry.slot.start().isBefore(CLOCK.now)).forEach(this::refundIfClosed);
        ledger.stream().filter(entry -> !entry.live).forEach(this::refundIfClosed);
        if (random.nextInt(3) > 0) {
            ClassMoves moves =
                    new ClassMoves(STUDIO.transactions, useCases.approvals().lifecycle(), CLOCK);
            List<ClassMoves.OldTime> movable = moves.list(owner, group).stream()
                    .filter(old -> old.choices().contains(shifted(old.from(), shift))) // else it is closed or past
                    .toList();
            assertThat(movable).allMatch(old -> old.suggested() != null, "has a suggested time");
            Map<WeeklyTime, WeeklyTime> suggested =
                    movable.stream().collect(Collectors.toMap(ClassMoves.OldTime::from, ClassMoves.OldTime::suggested));
            moves.move(owner, group, suggested);
            ledger.stream()
                    .filter(this::isAhead)
                    .forEach(entry -> noteStudioMove(
                            entry,
                            useCases.bookings().visit(owner, entry.id).booking().slot()));
        }
    }

    private static WeeklyTime shifted(WeeklyTime old, Duration shift) {
        return new WeeklyTime(old.day(), old.time().plus(shift));
    }

    private void passTime() {
        for (int ticks = 1 + random.nextInt(12); ticks > 0; ticks--) {
            CLOCK.now = CLOCK.now.plus(TICK);
            useCases.resources().returnClosedVisits();
            ledger.stream()
                    .filter(entry -> entry.slot.start().isBefore(CLOCK.now))
                    .forEach(entry -> refundIfClosed(entry, CLOCK.now.minus(TICK)));
        }
    }

    private void refundIfClosed(Entry entry) {
        refundIfClosed(entry, CLOCK.now);
    }

    private void refundIfClosed(Entry entry, Instant since) {
        if (isCalledOff(entry, since) && !entry.present && entry.slot.end().isAfter(since)) {
            entry.usesVisit = false;
        }
    }

    private boolean isAhead(Entry entry) {
        return entry.live && entry.slot.end().isAfter(CLOCK.now);
    }

    /** A time that is off the timetable counts as closed, unless it had begun. */
    private boolean isCalledOff(Entry entry, Instant since) {
        return isClosed(entry) || (isOffSchedule(entry) && !entry.slot.start().isBefore(since));
    }

    private boolean isOffSchedule(Entry entry) {
        return entry.slot.start().atZone(ZoneOffset.UTC).getMinute() != shiftMinutes;
    }

    private boolean isClosed(Entry entry) {
        return Stream.concat(classClosures.stream(), studioClosures.stream()).anyMatch(entry.slot::overlaps);
    }

    /** Picks one of the next five sessions. */
    private Slot session() {
        Instant midnight = CLOCK.now.truncatedTo(ChronoUnit.DAYS);
        return pick(IntStream.range(0, 3)
                .boxed()
                .flatMap(day -> SESSIONS.stream()
                        .map(hour -> Duration.ofDays(day).plusHours(hour).plusMinutes(shiftMinutes)))
                .map(offset -> Slot.of(midnight.plus(offset), Duration.ofHours(1)))
                .filter(slot -> slot.start().isAfter(CLOCK.now))
                .limit(5)
                .toList());
    }

    private static String hours(int minutes) {
        String sessions = SESSIONS.stream()
                .map(hour -> "%d:%02d-%d:%02d".formatted(hour, minutes, hour + 1, minutes))
                .collect(Collectors.joining(", "));
        return OpeningHours.DAYS.stream()
                .map(day -> "'" + day + "': '" + sessions + "'")
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static void patch(String path, String fields) {
        STUDIO.operator.client().send("PATCH", path, "{" + fields + "}").expect(200);
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
