package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.booking.Bookings;
import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.application.studio.booking.MoveOptions;
import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.booking.Visit;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members act in parallel from seeded scripts. Each counts what succeeded, which predicts their emails exactly.
 */
@Tag("slow")
class ConcurrentStudioTest extends StudioFixture {
    private static final int MEMBERS = 8;
    private static final int VISITS = 2;
    private static final int CAPACITY = 2;
    private static final List<Slot> TIMES = Stream.of(40, 41, 42)
            .map(hour -> Slot.of(TestStudio.at(hour), Duration.ofHours(1)))
            .toList();
    private final Bookings bookings = STUDIO.useCases.bookings();
    private final UUID room = STUDIO.resource("'requiresPass': true, 'capacity': " + CAPACITY);

    @Test
    void the_rules_hold_under_concurrent_changes() throws InterruptedException {
        run(1, 8);
    }

    @Tag("full")
    @Tag("studio")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void the_rules_hold_for_longer_runs(int seed) throws InterruptedException {
        run(seed, 25);
    }

    private void run(int seed, int rounds) throws InterruptedException {
        List<Actor> actors = IntStream.range(0, MEMBERS)
                .mapToObj(n -> new Actor(seed * 1_000L + n))
                .toList();
        for (int round = 0; round < rounds; round++) {
            Eventually.atOnce(MEMBERS, n -> actors.get(n).play());
            // Someone whose cancellation returns a visit may now be eligible for another time, which is left to the
            // review.
            STUDIO.useCases.waitlists().review();
            assertSeats(actors);
        }
        int promotions = 0;
        for (Actor actor : actors) {
            int all = bookings.visits(actor.member, new Filter(null, null, actor.member.id(), null, null))
                    .size();
            promotions += all - actor.bookedDirectly;
            actor.expected.addAll(Collections.nCopies(all, "booking-confirmed"));
            assertThat(emails(actor.person)).containsExactlyInAnyOrderElementsOf(actor.expected);
        }
        assertThat(promotions).isPositive();
    }

    private void assertSeats(List<Actor> actors) {
        List<Slot> taken = actors.stream()
                .flatMap(actor -> actor.live().stream())
                .map(Booking::slot)
                .toList();
        assertThat(TIMES).allMatch(time -> Collections.frequency(taken, time) <= CAPACITY);
        for (Actor actor : actors) {
            List<Slot> own = actor.live().stream().map(Booking::slot).toList();
            UUID id = actor.member.id();
            int balance =
                    STUDIO.useCases.passes().of(actor.member, id).getFirst().remaining();
            assertThat(balance).isNotNegative().isEqualTo(VISITS - own.size());
            assertThat(STUDIO.useCases.waitlists().list(actor.member, new Filter(null, room, id, null, null)))
                    .map(waiting -> waiting.entry().slot())
                    .as("eligible people wait only for full times")
                    .allMatch(time ->
                            balance == 0 || own.contains(time) || Collections.frequency(taken, time) == CAPACITY);
        }
    }

    private final class Actor {
        final Person person = STUDIO.member("Concurrent");
        final Member member = person.member();
        final List<String> expected = new ArrayList<>();
        final Random random;
        int bookedDirectly;

        Actor(long seed) {
            random = new Random(seed);
            issue(person, "'visits': " + VISITS);
        }

        List<Booking> live() {
            return bookings.upcoming(member).stream().map(Visit::booking).toList();
        }

        Actor play() {
            for (int step = 0; step < 4; step++) {
                try {
                    step(random.nextInt(5), TIMES.get(random.nextInt(TIMES.size())));
                } catch (Refusal refusal) {
                    assertThat(refusal.code())
                            .isIn(Code.SLOT_TAKEN, Code.PASS_REQUIRED, Code.ALREADY_BOOKED, Code.WRONG_STATE);
                }
            }
            return this;
        }

        private void step(int action, Slot time) {
            switch (action) {
                case 0, 1 -> {
                    bookings.book(member, new Bookings.Wish(room, member.id(), time, "", null, true));
                    bookedDirectly++;
                }
                case 2 -> STUDIO.useCases.waitlists().join(member, member.id(), room, time, "");
                case 3 ->
                    live().stream().findFirst().ifPresent(booking -> {
                        bookings.cancel(member, booking.id(), null, null, ChangeConsent.of(false));
                        expected.add("booking-cancelled");
                    });
                default ->
                    live().stream()
                            .filter(booking -> !booking.slot().equals(time))
                            .findFirst()
                            .ifPresent(booking -> {
                                bookings.reschedule(
                                        member, booking.id(), time, MoveOptions.of(ChangeConsent.of(false)));
                                expected.add("booking-changed");
                            });
            }
        }
    }
}
