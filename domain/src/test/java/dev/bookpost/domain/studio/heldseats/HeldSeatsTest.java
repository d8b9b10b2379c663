package dev.bookpost.domain.studio.heldseats;

import static dev.bookpost.domain.studio.heldseats.TestClass.NOW;
import static dev.bookpost.domain.studio.heldseats.TestClass.at;
import static dev.bookpost.domain.studio.heldseats.TestClass.pairs;
import static dev.bookpost.domain.studio.heldseats.TestClass.resource;
import static dev.bookpost.domain.studio.heldseats.TestClass.rules;
import static dev.bookpost.domain.studio.heldseats.TestClass.text;
import static dev.bookpost.domain.studio.heldseats.TestClass.workshop;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.booking.Occupancy.Taken;
import dev.bookpost.domain.studio.time.Slot;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an edit of a class's hours does to its seats and its cancelled dates. */
class HeldSeatsTest {

    private static final String TUESDAY = "Tue 2 Mar 16:00";

    private final TestClass yoga = new TestClass("tue 16:00-17:00");

    @Test
    void only_a_booked_session_has_its_seats_held_and_they_follow_every_edit() {
        yoga.book(TUESDAY, 1).edit("tue 18:00-19:00");
        assertThat(pairs(yoga.held.successors())).containsExactly("Tue 2 Mar 16:00 > Tue 2 Mar 18:00");

        yoga.edit("wed 19:00-20:00");
        assertThat(pairs(yoga.held.successors())).containsExactly("Tue 2 Mar 16:00 > Wed 3 Mar 19:00");
    }

    @Test
    void the_seats_of_a_workshop_follow_several_edits_and_are_released_at_its_old_time() {
        TestClass workshop = new TestClass(workshop("Sat 13 Mar 14:00")).book("Sat 13 Mar 14:00", 2);

        workshop.edit(workshop("Sun 14 Mar 14:00")).edit(workshop("Tue 13 Apr 14:00"));
        assertThat(pairs(workshop.held.successors())).containsExactly("Sat 13 Mar 14:00 > Tue 13 Apr 14:00");

        workshop.edit(workshop("Sat 13 Mar 14:00"));
        assertThat(workshop.held.successors()).isEmpty();
    }

    @Test
    void a_longer_session_at_the_same_start_still_takes_place() {
        Slot booked = yoga.session(TUESDAY);

        yoga.book(TUESDAY, 1).edit(rules("tue 16:00-17:30", 90, 60));

        assertThat(yoga.held.successors()).isEmpty();
        assertThat(yoga.held.resource().isCalledOff(booked)).isFalse();
    }

    @Test
    void a_cancelled_session_closes_none_of_its_neighbours() {
        yoga.edit("tue 16:00-17:00, 18:00-19:00; thu 16:00-17:00").cancelDate(TUESDAY);

        yoga.edit("tue 17:00-18:00, 19:00-20:00; thu 17:00-18:00");

        assertThat(Stream.of("Tue 2 Mar 17:00", "Tue 2 Mar 19:00", "Thu 4 Mar 17:00", "Tue 9 Mar 17:00", TUESDAY))
                .filteredOn(yoga::isCancelled)
                .containsExactly("Tue 2 Mar 17:00");
    }

    @Test
    void a_cancelled_date_survives_a_move_to_a_time_that_has_passed() {
        yoga.book("Tue 9 Mar 16:00", 1).cancelDate(TUESDAY);

        yoga.edit("sun 16:00-17:00").move("TUESDAY 16:00", "SUNDAY 16:00").edit("tue 18:00-19:00");

        assertThat(yoga.isCancelled("Tue 2 Mar 18:00")).isTrue();
    }

    @Test
    void a_cancelled_workshop_does_not_close_its_new_day() {
        TestClass workshop = new TestClass(workshop("Sat 13 Mar 14:00")).book("Sat 13 Mar 14:00", 2);

        workshop.cancelDate("Sat 13 Mar 14:00").edit(workshop("Sun 14 Mar 14:00"));

        assertThat(workshop.isCancelled("Sun 14 Mar 14:00")).isFalse();
        assertThat(workshop.held.replacing(at("Sat 13 Mar 14:00")))
                .containsExactly(workshop.session("Sun 14 Mar 14:00"));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "2, 0, 2", "1, 1, 2", "1, 3, 2", "2, 1, 2"})
    void the_old_waitlist_holds_only_the_seats_that_the_bookings_leave(int bookings, int waiting, int heldSeats) {
        Slot old = yoga.session(TUESDAY);
        yoga.book(TUESDAY, bookings).edit("tue 18:00-19:00");

        List<Taken> seats = yoga.held.addTo(
                List.of(),
                _ -> ids(bookings).map(id -> new HeldSeats.Booked(id, old)).toList(),
                _ -> ids(waiting).toList());

        assertThat(seats).hasSize(heldSeats).allMatch(Taken::isHeld);
        assertThat(seats).map(Taken::during).containsOnly(yoga.session("Tue 2 Mar 18:00"));
    }

    @Test
    void a_booking_that_overlaps_the_new_session_holds_no_second_seat() {
        HeldSeats.Booked booking = new HeldSeats.Booked(UUID.randomUUID(), yoga.session(TUESDAY));

        yoga.book(TUESDAY, 1).edit("tue 16:30-17:30");

        assertThat(yoga.held.holds()).hasSize(1);
        assertThat(yoga.held.addTo(List.of(), _ -> List.of(booking), _ -> List.of()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            wed 16:00-17:00                  | Wed 3 Mar 16:00
            wed 16:00-17:00; thu 16:00-17:00 | ''
            """)
    void a_waitlist_or_a_substitute_follows_only_a_single_replacement(String hours, String newStart) {
        Slot old = yoga.session(TUESDAY);
        var replacement = HeldSeats.onlyReplacement(yoga.held.resource(), resource(rules(hours)), old.start(), NOW);

        yoga.book(TUESDAY, 2).edit(hours);

        assertThat(text(replacement.stream().map(Slot::start))).isEqualTo(newStart);
        assertThat(yoga.held.newTimeOfWaitlist(old, NOW)).isEqualTo(replacement);
    }

    private static Stream<UUID> ids(int count) {
        return Stream.generate(UUID::randomUUID).limit(count);
    }
}
