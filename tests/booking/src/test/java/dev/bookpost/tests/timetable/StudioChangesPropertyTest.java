package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.UseCases;
import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.application.studio.notice.Calls;
import dev.bookpost.application.studio.pass.Passes;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.hours.TimeRules;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.pass.Pass;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.events.FeedCopy;
import dev.bookpost.tests.jdbc.Tables;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random timetable changes, cancelled dates, waitlists and expiring passes. A cancelled date never becomes bookable by
 * itself, the studio's changes cost nobody a seat or a usable visit, and everyone affected is emailed or listed for a call.
 * Beside that, {@link TermChanges} ends classes, adds their successors and restores called-off times.
 */
@Tag("slow")
class StudioChangesPropertyTest {
    private static final LocalDate MONDAY = LocalDate.ofInstant(TestStudio.NOW, ZoneOffset.UTC);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<List<DayOfWeek>> DAYS =
            List.of(List.of(DayOfWeek.TUESDAY, DayOfWeek.WEDNESDAY), List.of(DayOfWeek.FRIDAY, DayOfWeek.SATURDAY));
    private static final List<LocalTime> STARTS =
            List.of(LocalTime.of(10, 0), LocalTime.of(10, 30), LocalTime.of(18, 0));
    private static final MovableClock CLOCK = new MovableClock();

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("changes_property", CLOCK, 1_000);

    /** One date of the class's early or late group, wherever the timetable puts it. */
    private record Session(int group, long week) {
        static Session of(Slot slot) {
            LocalDate day = LocalDate.ofInstant(slot.start(), ZoneOffset.UTC);
            return new Session(
                    DAYS.getFirst().contains(day.getDayOfWeek()) ? 0 : 1, ChronoUnit.WEEKS.between(MONDAY, day));
        }
    }

    /** What a member has, and how often they have been emailed or listed. */
    private record Standing(List<Booking> bookings, List<Slot> waiting, int visits, int emails, long latestCall) {
        List<Object> plans() {
            return List.of(bookings.stream().map(Booking::slot).toList(), waiting);
        }
    }

    private final UseCases useCases = STUDIO.useCases;
    private final Member owner = STUDIO.operator.member();
    private final Member bouncing = STUDIO.member("Bouncing").member();
    private final List<Member> members = List.of(
            bouncing,
            STUDIO.member("First").member(),
            STUDIO.member("Second").member(),
            useCases.directory()
                    .add(
                            owner,
                            "",
                            new Profile("Child", null, null, null, null),
                            UUID.randomUUID().toString())
                    .value());
    private final List<WeeklyTime> timetable = new ArrayList<>(DAYS.stream()
            .map(days -> new WeeklyTime(days.getFirst(), STARTS.getFirst()))
            .toList());
    private final UUID group =
            STUDIO.resource("'capacity': 2, 'lengths': [60], 'requiresPass': true, 'hours': " + hours());
    /** The cancelled sessions, each with the time from which its cancellation has moved. */
    private final Map<Session, Slot> cancelled = new HashMap<>();

    private final Random random = new Random();

    @AfterEach
    void reset() {
        Tables.empty(STUDIO.db, "resource", "email_outbox");
        CLOCK.now = TestStudio.NOW;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void the_studios_changes_are_fair_in_short_runs(int seed) {
        TermChanges terms = run(seed, 50);

        assertThat(List.of(terms.takenOver, terms.restoredConflicts))
                .as("these seeds take over a called-off time, and restore one")
                .allMatch(count -> count > 0);
    }

    @Tag("full")
    @Tag("studio")
    @ParameterizedTest
    @MethodSource("dev.bookpost.tests.pass.VisitsPropertyTest#manySeeds")
    void the_studios_changes_are_fair_in_long_runs(int seed) {
        run(seed, 120);
    }

    private TermChanges run(int seed, int steps) {
        random.setSeed(seed);
        TermChanges terms = new TermChanges(STUDIO, CLOCK, seed);
        FeedCopy copy = new FeedCopy(STUDIO.apiToken(STUDIO.operator, "'role': 'viewer'"));
        for (int step = 0; step < steps; step++) {
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> asStudio(this::changeTimetable);
                case 3, 4 -> asStudio(this::moveBookings);
                case 5 -> asStudio(this::cancelDate);
                case 6 -> passTime();
                case 7 -> cancelAsMember();
                default -> bookOrWait();
            }
            for (int turn = 0; turn < 2; turn++) {
                terms.step("in step " + step + " of seed " + seed);
            }
            copy.assertExact(CLOCK.now, "after step " + step + " of seed " + seed);
            TimeRules rules = useCases.resources().get(group).rules();
            assertThat(nearSessions())
                    .as("cancelled dates after step %d of seed %d", step, seed)
                    .allMatch(session ->
                            rules.objectionTo(slot(session), CLOCK.now).isPresent() == cancelled.containsKey(session));
        }
        return terms;
    }

    private void bookOrWait() {
        Member member = pick(members);
        Session session = nearSession();
        Standing standing = standing(member);
        if (Stream.concat(standing.bookings().stream().map(Booking::slot), standing.waiting().stream())
                .map(Session::of)
                .anyMatch(session::equals)) {
            return;
        }
        Slot slot = slot(session);
        if (passes(member).stream().noneMatch(pass -> pass.remaining() > 0 && !pass.hasEnded(day(slot)))) {
            String lastDay = day(slot).plusDays(random.nextInt(3)).toString();
            useCases.passes()
                    .issue(
                            owner,
                            member.id(),
                            new Passes.NewPass(1, null, lastDay, null),
                            UUID.randomUUID().toString());
        }
        try {
            useCases.bookings().book(member, new Bookings.Wish(group, member.id(), slot, "", null, false));
        } catch (Refusal refusal) {
            assertThat(refusal.code()).isIn(Refusal.Code.SLOT_TAKEN, Refusal.Code.OUTSIDE_HOURS);
            if (refusal.code() == Refusal.Code.SLOT_TAKEN) {
                useCases.waitlists().join(member, member.id(), group, slot, "");
            }
        }
    }

    private void cancelAsMember() {
        Member member = pick(members);
        standing(member).bookings().stream()
                .findFirst()
                .ifPresent(booking ->
                        useCases.bookings().cancel(member, booking.id(), null, null, ChangeConsent.of(false)));
    }

    /** Runs a change by the studio, and checks what it did to each member. */
    private void asStudio(Runnable change) {
        List<Standing> before = members.stream().map(this::standing).toList();
        change.run();
        STUDIO.db.execute(
                "update email_outbox set dead = true, reason = 'REFUSED' where recipient = ?",
                bouncing.email().value());
        for (int index = 0; index < members.size(); index++) {
            Member member = members.get(index);
            Standing old = before.get(index);
            Standing now = standing(member);
            assertThat(now.visits() + now.bookings().size())
                    .as("visits of %s", member.name())
                    .isEqualTo(old.visits() + old.bookings().size());
            for (Booking booking : old.bookings()) {
                if (now.bookings().stream().noneMatch(kept -> kept.id().equals(booking.id()))) {
                    assertThat(cancelled).containsKey(Session.of(booking.slot()));
                    assertVisitIsUsable(member, booking);
                }
            }
            if (!now.plans().equals(old.plans())) {
                assertThat(now.emails() > old.emails() || now.latestCall() > old.latestCall())
                        .as("a new email or call for %s", member.name())
                        .isTrue();
            }
        }
    }

    private void assertVisitIsUsable(Member member, Booking missed) {
        assertThat(passes(member))
                .filteredOn(pass -> pass.id().equals(missed.details().passId()))
                .singleElement()
                .matches(pass -> pass.remaining() == 1
                        && !pass.hasEnded(day(missed.slot()).plusWeeks(1)));
    }

    /** A cancellation follows its session until both the day that was cancelled and the current one are over. */
    private void changeTimetable() {
        LocalDate today = LocalDate.ofInstant(CLOCK.now, ZoneOffset.UTC);
        Map<Session, Slot> latest = new HashMap<>(cancelled);
        latest.replaceAll((session, from) -> from.start().isAfter(slot(session).start()) ? from : slot(session));
        cancelled.keySet().removeIf(session -> day(latest.get(session)).isBefore(today));
        for (int changes = 1 + random.nextInt(2); changes > 0; changes--) {
            int which = random.nextInt(2);
            timetable.set(which, new WeeklyTime(pick(DAYS.get(which)), pick(STARTS)));
        }
        STUDIO.operator
                .client()
                .send("PATCH", "/api/resources/" + group, "{'hours': " + hours() + "}")
                .expect(200);
        cancelled.replaceAll((session, from) -> isUpcoming(slot(session)) ? from : latest.get(session));
    }

    private void moveBookings() {
        ClassMoves moves =
                new ClassMoves(STUDIO.transactions, useCases.approvals().lifecycle(), CLOCK);
        Map<WeeklyTime, WeeklyTime> chosen = moves.list(owner, group).stream()
                .map(ClassMoves.OldTime::from)
                .collect(Collectors.toMap(
                        from -> from, from -> timetable.get(DAYS.getFirst().contains(from.day()) ? 0 : 1)));
        moves.move(owner, group, chosen);

        cancelled.replaceAll((session, from) ->
                chosen.containsKey(weekly(from)) && isUpcoming(slot(session)) ? slot(session) : from);
        for (Member member : members) {
            assertThat(standing(member).bookings())
                    .as("%s has a seat at the new time", member.name())
                    .filteredOn(booking -> isUpcoming(slot(Session.of(booking.slot())))
                            && !cancelled.containsKey(Session.of(booking.slot())))
                    .allMatch(booking -> booking.slot().equals(slot(Session.of(booking.slot()))));
        }
    }

    private void cancelDate() {
        Session session = nearSession();
        cancelled.putIfAbsent(session, slot(session));
        useCases.bookings().cancelAll(owner, group, slot(session), "The teacher is ill");
    }

    /** A booking that was left at a time without a class gets its visit back. */
    private void passTime() {
        useCases.resources().returnClosedVisits();
        List<Standing> before = members.stream().map(this::standing).toList();
        CLOCK.now = CLOCK.now.plus(Duration.ofDays(1 + random.nextInt(2)));
        useCases.resources().returnClosedVisits();
        useCases.waitlists().review();
        for (int index = 0; index < members.size(); index++) {
            for (Booking booking : before.get(index).bookings()) {
                if (!isUpcoming(booking.slot()) && !booking.slot().equals(slot(Session.of(booking.slot())))) {
                    Member member = members.get(index);
                    assertThat(useCases.bookings()
                                    .visit(owner, booking.id())
                                    .booking()
                                    .details()
                                    .waived())
                            .isTrue();
                    assertThat(passes(member))
                            .filteredOn(
                                    pass -> pass.id().equals(booking.details().passId()))
                            .noneMatch(pass -> pass.hasEnded(day(booking.slot()).plusWeeks(1)));
                }
            }
        }
    }

    private Standing standing(Member member) {
        Filter own = new Filter(null, group, member.id(), null, null);
        int emails = STUDIO.column(
                        "select kind from email_outbox where recipient = ? and not dead and kind <> 'booking-reminder'",
                        member.email().value())
                .size();
        long latestCall = new Calls(STUDIO.transactions, CLOCK)
                .open(owner, own, 1).stream()
                        .flatMap(call -> call.ids().stream())
                        .reduce(0L, Math::max);
        return new Standing(
                useCases.bookings().upcoming(member).stream()
                        .map(Visit::booking)
                        .filter(booking -> isUpcoming(booking.slot()))
                        .toList(),
                useCases.waitlists().list(owner, own).stream()
                        .map(row -> row.entry().slot())
                        .filter(this::isUpcoming)
                        .toList(),
                passes(member).stream().mapToInt(Pass::remaining).sum(),
                emails,
                latestCall);
    }

    private List<Pass> passes(Member member) {
        return useCases.passes().of(owner, member.id());
    }

    /** Picks one of the next three. */
    private Session nearSession() {
        return pick(nearSessions().subList(0, 3));
    }

    private List<Session> nearSessions() {
        return IntStream.iterate(0, number -> number + 1)
                .mapToObj(number -> new Session(number % 2, number / 2))
                .filter(session -> isUpcoming(slot(session)))
                .limit(6)
                .toList();
    }

    private Slot slot(Session session) {
        WeeklyTime time = timetable.get(session.group());
        return Slot.of(
                MONDAY.plusWeeks(session.week())
                        .with(time.day())
                        .atTime(time.time())
                        .toInstant(ZoneOffset.UTC),
                HOUR);
    }

    private boolean isUpcoming(Slot slot) {
        return slot.start().isAfter(CLOCK.now);
    }

    private static WeeklyTime weekly(Slot slot) {
        return new WeeklyTime(day(slot).getDayOfWeek(), LocalTime.ofInstant(slot.start(), ZoneOffset.UTC));
    }

    private static LocalDate day(Slot slot) {
        return LocalDate.ofInstant(slot.start(), ZoneOffset.UTC);
    }

    private String hours() {
        return timetable.stream()
                .map(time -> "'%s': '%s-%s'"
                        .formatted(
                                OpeningHours.DAYS.get(time.day().getValue() - 1),
                                time.time(),
                                time.time().plus(HOUR)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
