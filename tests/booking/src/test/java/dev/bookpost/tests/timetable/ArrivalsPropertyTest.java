package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.application.studio.notice.Announcements;
import dev.bookpost.application.studio.notice.Calls;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.notice.CallRepository.Change;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.jdbc.Tables;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Continues {@link StudioChangesPropertyTest} with several sessions a day, changed lengths and rooms, edits in two steps,
 * postponed decisions and deferred emails. At each start, a member knows what will happen or is on the call list. Nobody
 * loses a seat unless staff were warned.
 */
class ArrivalsPropertyTest {
    private static final MovableClock CLOCK = new MovableClock();

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("arrivals_property", CLOCK, 1_000);

    private final UseCases useCases = STUDIO.useCases;
    private final Member owner = STUDIO.operator.member();
    private final ClassMoves moves =
            new ClassMoves(STUDIO.transactions, useCases.approvals().lifecycle(), CLOCK);
    private final Announcements details =
            new Announcements(STUDIO.transactions, useCases.approvals().lifecycle(), CLOCK);
    private final List<Member> members = IntStream.range(0, 8)
            .mapToObj(n -> STUDIO.member("Member " + n).member())
            .toList();
    private final UUID group = STUDIO.resource("'capacity': 2, 'everyMinutes': 120");
    private final Filter all = new Filter(null, group, null, null, null);
    private final Expectations expectations = new Expectations(STUDIO);
    private final Set<String> deferred = new HashSet<>();
    private final Set<UUID> warned = new HashSet<>();
    private final Random random = new Random();

    private List<String> days = List.of("tue");
    private int firstHour = 12;
    private int minutes = 60;
    private String hall = "Hall 0";
    private int arrivals;

    @BeforeAll
    static void staySignedIn() {
        STUDIO.db.execute("update member_token set expires_at = expires_at + interval '10 years'");
    }

    @AfterEach
    void reset() {
        Tables.empty(STUDIO.db, "resource", "email_outbox");
        CLOCK.now = TestStudio.NOW;
    }

    @Test
    void nobody_is_surprised_in_a_short_run() {
        run(1, 30);
    }

    @Tag("full")
    @Tag("studio")
    @ParameterizedTest
    @MethodSource("dev.bookpost.tests.pass.VisitsPropertyTest#manySeeds")
    void nobody_is_surprised_in_long_runs(int seed) {
        run(seed, 60);
    }

    private void run(int seed, int steps) {
        random.setSeed(seed);
        save();
        members.forEach(this::bookOrWait);
        deliver();
        for (int step = 0; step < steps; step++) {
            CLOCK.now = CLOCK.now.plusSeconds(1);
            switch (random.nextInt(16)) {
                case 0, 1, 2, 3 -> edit();
                case 4, 5 -> decideMoves();
                case 6 -> details.decide(owner, group, true);
                case 7 -> closeOrCancel();
                case 8 -> changeDeferrals();
                case 9, 10, 11 -> passTime();
                case 12 ->
                    upcoming().stream()
                            .findFirst()
                            .ifPresent(booking -> useCases.bookings()
                                    .cancel(owner, booking.id(), null, null, ChangeConsent.of(false)));
                default -> Stream.generate(() -> pick(members)).limit(3).forEach(this::bookOrWait);
            }
            deliver();
        }
        while (!upcoming().isEmpty()) {
            passTime();
        }
        assertThat(arrivals).isPositive();
    }

    private void edit() {
        switch (random.nextInt(6)) {
            case 0 -> minutes = pick(List.of(45, 60, 120));
            case 1 -> hall = "Hall " + random.nextInt(3);
            case 2 -> changeDayInTwoSteps();
            default -> firstHour = 10 + random.nextInt(5);
        }
        save();
    }

    private void changeDayInTwoSteps() {
        String next = days.contains("tue") ? "wed" : "tue";
        days = random.nextBoolean() ? List.of("tue", "wed") : List.of();
        save();
        deliver();
        bookOrWait(pick(members));
        deliver();
        days = List.of(next);
    }

    /** Each day has two sessions, two hours apart. */
    private void save() {
        String hours = days.stream()
                .map(day -> "'%s': '%d:00-%d:00'".formatted(day, firstHour, firstHour + 4))
                .collect(Collectors.joining(", "));
        patch("'hours': {%s}, 'lengths': [%d], 'locations': {'en': '%s'}".formatted(hours, minutes, hall));
    }

    private void patch(String fields) {
        STUDIO.operator
                .client()
                .send("PATCH", "/api/resources/" + group, "{" + fields + "}")
                .expect(200);
        readWarnings();
    }

    private void closeOrCancel() {
        Slot session = pick(sessions());
        switch (random.nextInt(3)) {
            case 0 -> useCases.bookings().cancelAll(owner, group, session, "Ill");
            case 1 ->
                patch("'closures': [{'from': '%1$s', 'to': '%1$s'}]"
                        .formatted(LocalDate.ofInstant(session.start(), ZoneOffset.UTC)));
            default -> patch("'closures': []");
        }
        readWarnings();
    }

    private void changeDeferrals() {
        deferred.clear();
        members.stream()
                .filter(member -> random.nextBoolean())
                .map(Member::emailText)
                .forEach(deferred::add);
    }

    /** Warnings count only if they were there before a newcomer booked, so a booking never reads them. */
    private void readWarnings() {
        warned.clear();
        moves.list(owner, group).stream()
                .filter(old -> old.atRisk() > 0)
                .forEach(old -> warned.addAll(leftAt(old.from())));
    }

    private List<UUID> leftAt(WeeklyTime time) {
        return upcoming().stream()
                .filter(booking -> {
                    ZonedDateTime start = booking.slot().start().atZone(ZoneOffset.UTC);
                    return time.equals(new WeeklyTime(start.getDayOfWeek(), start.toLocalTime()));
                })
                .map(Booking::id)
                .toList();
    }

    /** Staff first postpone or misdirect some moves, and may then accept what is suggested. */
    private void decideMoves() {
        if (random.nextBoolean()) {
            Map<WeeklyTime, WeeklyTime> guesses = moves.list(owner, group).stream()
                    .filter(old -> random.nextBoolean())
                    .collect(Collectors.toMap(ClassMoves.OldTime::from, old -> pick(old.choices())));
            List<?> closures = useCases.resources().get(group).rules().closures();
            // A move that changes nothing is no excuse for a new warning.
            if (moves.move(owner, group, guesses).moved() > 0
                    || !closures.equals(useCases.resources().get(group).rules().closures())) {
                readWarnings();
            }
            deliver();
            members.forEach(this::bookOrWait);
            deliver();
        }
        List<ClassMoves.OldTime> oldTimes = moves.list(owner, group);
        oldTimes.stream()
                .filter(old -> old.atRisk() > 0)
                .forEach(
                        old -> assertThat(warned).as("warned about %s", old).containsAnyElementsOf(leftAt(old.from())));
        if (oldTimes.stream().allMatch(old -> old.suggested() != null && old.atRisk() == 0)) {
            assertThat(moves.move(
                                    owner,
                                    group,
                                    oldTimes.stream()
                                            .collect(Collectors.toMap(
                                                    ClassMoves.OldTime::from, ClassMoves.OldTime::suggested)))
                            .stayed())
                    .as("left behind by %s", oldTimes)
                    .isEmpty();
        }
    }

    private void bookOrWait(Member member) {
        if (days.isEmpty()
                || !useCases.bookings().upcoming(member).isEmpty()
                || !useCases.waitlists()
                        .list(owner, new Filter(null, group, member.id(), null, null))
                        .isEmpty()) {
            return;
        }
        Slot slot = pick(sessions());
        try {
            expectations.booked(
                    useCases.bookings().book(member, new Bookings.Wish(group, member.id(), slot, "", null, false)),
                    hall);
        } catch (Refusal refusal) {
            assertThat(refusal.code()).isIn(Refusal.Code.SLOT_TAKEN, Refusal.Code.OUTSIDE_HOURS);
            if (refusal.code() == Refusal.Code.SLOT_TAKEN) {
                useCases.waitlists().join(member, member.id(), group, slot, "");
            }
        }
    }

    /** Goes to the next start that anyone has or expects, or stops shortly before it. */
    private void passTime() {
        Instant next = bookings().keySet().stream()
                .flatMap(booking -> Stream.of(
                        booking.slot().start(), expectations.of(booking).start()))
                .filter(CLOCK.now::isBefore)
                .min(Comparator.naturalOrder())
                .orElse(CLOCK.now.plusSeconds(3600));
        for (int before : List.of(180, 160, 6, 0).subList(0, pick(List.of(2, 3, 4, 4)))) {
            CLOCK.now = Collections.max(List.of(CLOCK.now, next.minusSeconds(60L * before)));
            details.sendDue();
            deliver();
        }
        useCases.resources().returnClosedVisits();
        useCases.waitlists().review();
        deliver();
        if (CLOCK.now.equals(next)) {
            checkArrivals();
            CLOCK.now = next.plusSeconds(1);
        }
        readWarnings();
    }

    private void checkArrivals() {
        List<UUID> listed = new Calls(STUDIO.transactions, CLOCK)
                .open(owner, all, 100).stream()
                        .flatMap(call -> call.changes().stream())
                        .map(Change::bookingId)
                        .toList();
        Map<Booking, Member> bookings = bookings();
        for (Booking booking : bookings.keySet()) {
            Expectations.Expectation expected = expectations.of(booking);
            if (!expected.start().equals(CLOCK.now) && !booking.slot().start().equals(CLOCK.now)) {
                continue;
            }
            arrivals++;
            boolean bookedAgain = !booking.state().isLive()
                    && bookings.keySet().stream()
                            .anyMatch(other -> other.state().isLive()
                                    && other.memberId().equals(booking.memberId())
                                    && other.slot().start().equals(expected.start()));
            if (!listed.contains(booking.id()) && !bookedAgain) {
                assertThat(expected.plan())
                        .as("at %s, not listed: %s", CLOCK.now, booking)
                        .isEqualTo(truth(booking));
            }
        }
    }

    private String truth(Booking booking) {
        Slot session = Slot.of(booking.slot().start(), Duration.ofMinutes(minutes));
        boolean takesPlace = booking.state().isLive()
                && isStart(session.start())
                && !useCases.resources().get(group).rules().isClosed(session);
        return takesPlace ? Expectations.plan(session, hall) : Expectations.NOTHING;
    }

    private boolean isStart(Instant moment) {
        ZonedDateTime time = moment.atZone(ZoneOffset.UTC);
        return days.contains(OpeningHours.DAYS.get(time.getDayOfWeek().getValue() - 1))
                && (time.getHour() == firstHour || time.getHour() == firstHour + 2);
    }

    private List<Slot> sessions() {
        return Stream.iterate(CLOCK.now.truncatedTo(ChronoUnit.HOURS), hour -> hour.plusSeconds(3600))
                .skip(1)
                .filter(this::isStart)
                .limit(3)
                .map(start -> Slot.of(start, Duration.ofMinutes(minutes)))
                .toList();
    }

    private void deliver() {
        expectations.deliver(bookings(), deferred);
    }

    private Map<Booking, Member> bookings() {
        return STUDIO.transactions.call(tx -> tx.bookings().withMembers(all));
    }

    private List<Booking> upcoming() {
        return bookings().keySet().stream()
                .filter(booking ->
                        booking.state().isLive() && booking.slot().start().isAfter(CLOCK.now))
                .toList();
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
