package dev.bookpost.tests.attendance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.BookingOptions;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.booking.MoveOptions;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.application.studio.pass.Passes;
import dev.bookpost.domain.studio.booking.Attendance;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A busy front desk seats regulars and walk-ins, marks and corrects attendance, and moves, cancels and excuses. A ledger
 * predicts which steps are refused. No class ever holds more people than its capacity, and every visit that was issued is
 * either left on a pass or used by exactly one booking.
 */
class WalkInsPropertyTest {
    private static final int CAPACITY = 3;
    private static final int VISITS = 1_000;
    private static final MovableClock CLOCK = new MovableClock();

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("walk_ins_property", CLOCK);

    /** What the ledger knows about a booking. */
    private static final class Entry {
        final UUID id;
        final Member member;
        Slot slot;
        Attendance attendance;
        boolean live = true;
        boolean excused;

        Entry(Booking booking, Member member) {
            this.id = booking.id();
            this.member = member;
            this.slot = booking.slot();
        }

        boolean hasSeat() {
            return live && (attendance != Attendance.NO_SHOW || slot.start().isAfter(CLOCK.now));
        }
    }

    private final UseCases useCases = STUDIO.useCases;
    private final Member owner = STUDIO.operator.member();
    private final UUID group =
            STUDIO.resource("'capacity': " + CAPACITY + ", 'lengths': [60], 'everyMinutes': 60, 'requiresPass': true");
    private final List<Member> regulars = List.of(newMember(), newMember(), newMember());
    private final Map<Member, Integer> issued = new HashMap<>();
    private final List<Entry> ledger = new ArrayList<>();
    private final Random random = new Random();
    private int seatsOfNoShows;

    @AfterEach
    void reset() {
        CLOCK.now = TestStudio.NOW;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void seats_and_visits_add_up_in_short_runs(int seed) {
        run(seed, 80);
    }

    @Tag("full")
    @Tag("studio")
    @ParameterizedTest
    @MethodSource("dev.bookpost.tests.pass.VisitsPropertyTest#manySeeds")
    void seats_and_visits_add_up_in_long_runs(int seed) {
        run(seed, 200);
    }

    private void run(int seed, int steps) {
        random.setSeed(seed);
        for (Member regular : regulars) {
            useCases.passes().issue(owner, regular.id(), new Passes.NewPass(VISITS, null, null, null), "key");
            issued.put(regular, VISITS);
        }
        for (int step = 0; step < steps; step++) {
            switch (random.nextInt(16)) {
                case 0, 1, 2, 3, 4 -> withBooking(this::mark);
                case 5 -> withBooking(this::move);
                case 6 -> withBooking(this::cancelOrExcuse);
                case 7 -> CLOCK.now = CLOCK.now.plus(Duration.ofMinutes(20));
                case 8, 9, 10 -> seat(pick(regulars));
                default -> seat(newMember());
            }
            checkSeats("step %d of seed %d".formatted(step, seed));
        }
        issued.forEach((member, visits) -> {
            List<Pass> passes = useCases.passes().of(owner, member.id());
            long used = ledger.stream()
                    .filter(entry -> entry.member.equals(member) && entry.live && !entry.excused)
                    .count();
            assertThat(passes.stream().mapToInt(Pass::visits).sum())
                    .as("issued in seed %d", seed)
                    .isEqualTo(visits);
            assertThat(passes.stream().mapToLong(Pass::remaining).sum())
                    .as("left in seed %d", seed)
                    .isEqualTo(visits - used);
        });
        assertThat(seatsOfNoShows).as("people seated in place of a no-show").isPositive();
    }

    private void checkSeats(String when) {
        List<Booking> stored = STUDIO.transactions.call(
                tx -> tx.bookings().withMembers(new Filter(null, group, null, null, null)).keySet().stream()
                        .filter(booking -> booking.state().isLive())
                        .toList());
        assertThat(stored.stream()
                        .map(booking -> Arrays.asList(
                                booking.id(), booking.slot(), booking.details().attendance())))
                .as(when)
                .containsExactlyInAnyOrderElementsOf(ledger.stream()
                        .filter(entry -> entry.live)
                        .map(entry -> Arrays.asList(entry.id, entry.slot, entry.attendance))
                        .toList());
        Map<Slot, Long> people = stored.stream()
                .filter(booking -> booking.details().attendance() != Attendance.NO_SHOW)
                .collect(Collectors.groupingBy(Booking::slot, Collectors.counting()));
        assertThat(people.values()).as(when).allMatch(count -> count <= CAPACITY);
    }

    /** A walk-in gets a single visit with the booking, and none if there is no seat. */
    private void seat(Member member) {
        Slot slot = session();
        Bookings.Wish wish = new Bookings.Wish(group, member.id(), slot, "", null, false);
        issued.putIfAbsent(member, 0);
        long booked = ledger.stream()
                .filter(entry -> entry.live && entry.slot.equals(slot))
                .count();
        if (succeedsIf(
                hasRoom(slot),
                () -> ledger.add(new Entry(
                        useCases.bookings()
                                .book(
                                        owner.id(),
                                        owner,
                                        wish,
                                        new BookingOptions(BookingWindow.OVERRIDDEN, true, true, null))
                                .value()
                                .booking(),
                        member)))) {
            issued.merge(member, 1, Math::max);
            seatsOfNoShows += booked >= CAPACITY ? 1 : 0;
        }
    }

    private void mark(Entry entry) {
        Attendance mark = pick(Arrays.asList(Attendance.NO_SHOW, Attendance.NO_SHOW, Attendance.PRESENT, null));
        boolean fits = mark == Attendance.NO_SHOW || entry.hasSeat() || hasRoom(entry.slot);
        if (succeedsIf(fits, () -> useCases.attendance().mark(owner, entry.id, mark))) {
            entry.attendance = mark;
            entry.excused &= mark != Attendance.PRESENT; // she came after all, and so uses a visit
        }
    }

    /** An excused visit has gone back to its pass, so the new time uses it again. */
    private void move(Entry entry) {
        Slot slot = session();
        if (!slot.equals(entry.slot)
                && succeedsIf(
                        hasRoom(slot),
                        () -> useCases.bookings()
                                .reschedule(
                                        owner,
                                        entry.id,
                                        slot,
                                        new MoveOptions(
                                                BookingWindow.OVERRIDDEN, null, true, ChangeConsent.of(false))))) {
            entry.slot = slot;
            entry.attendance = null;
            entry.excused = false;
        }
    }

    private void cancelOrExcuse(Entry entry) {
        if (entry.attendance == Attendance.NO_SHOW) {
            useCases.attendance().waive(owner, entry.id);
            entry.excused = true;
        } else {
            useCases.bookings().cancel(owner, entry.id, null, null, ChangeConsent.of(false));
            entry.live = false;
        }
    }

    private boolean hasRoom(Slot slot) {
        return ledger.stream()
                        .filter(entry -> entry.hasSeat() && entry.slot.equals(slot))
                        .count()
                < CAPACITY;
    }

    private static boolean succeedsIf(boolean expected, Runnable step) {
        try {
            step.run();
        } catch (Refusal refusal) {
            assertThat(refusal.code()).isEqualTo(Refusal.Code.SLOT_TAKEN);
            assertThat(expected).as("refused although there is a seat").isFalse();
            return false;
        }
        assertThat(expected).as("accepted although there is no seat").isTrue();
        return true;
    }

    private void withBooking(Consumer<Entry> action) {
        List<Entry> ahead = ledger.stream()
                .filter(entry -> entry.live && entry.slot.end().isAfter(CLOCK.now))
                .toList();
        if (!ahead.isEmpty()) {
            action.accept(pick(ahead));
        }
    }

    /** Picks the running session or, less often, the next one. */
    private Slot session() {
        Duration hour = Duration.ofHours(1);
        return Slot.of(CLOCK.now.truncatedTo(ChronoUnit.HOURS).plus(hour.multipliedBy(random.nextInt(3) / 2)), hour);
    }

    private Member newMember() {
        return useCases.directory()
                .add(
                        owner,
                        "",
                        new Profile("Guest", null, null, null, null),
                        UUID.randomUUID().toString())
                .value();
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
