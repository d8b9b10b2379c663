package dev.bookpost.domain.studio.heldseats;

import static dev.bookpost.domain.studio.heldseats.TestClass.NOW;
import static dev.bookpost.domain.studio.heldseats.TestClass.at;
import static dev.bookpost.domain.studio.heldseats.TestClass.pairs;
import static dev.bookpost.domain.studio.heldseats.TestClass.workshop;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.booking.BookingDetails;
import dev.bookpost.domain.studio.booking.BookingState;
import dev.bookpost.domain.studio.time.Slot;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the bookings of an old time go, and which seats stay held while and after they move. */
class MoveDecisionTest {

    private static final String NOON = "Tue 2 Mar 12:00";
    private static final String ONE = "Tue 2 Mar 13:00";

    private final TestClass yoga =
            new TestClass("tue 12:00-14:00").book(NOON, 2).book(ONE, 2);

    private Booking bookingAt(String start) {
        UUID id = UUID.randomUUID();
        return new Booking(
                id, id, 1, id, "", yoga.session(start), BookingState.confirmed(NOW), 0, 0, NOW, BookingDetails.NONE);
    }

    @ParameterizedTest
    @CsvSource({"fri, FRIDAY, Fri 12 Mar 12:00", "sat, SATURDAY, Sat 6 Mar 12:00"})
    void a_booking_goes_to_the_nearest_day_with_the_chosen_time(String day, String weekday, String target) {
        MoveDecision decision = yoga.edit(day + " 12:00-13:00").decide("TUESDAY 12:00", weekday + " 12:00");

        assertThat(decision.target(at("Tue 9 Mar 12:00"))).contains(yoga.session(target));
        assertThat(decision.target(at("Tue 9 Mar 13:00"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Sun 14 Mar 14:00, SUNDAY",
        "Sat 20 Mar 14:00, SATURDAY",
        "Tue 13 Apr 14:00, TUESDAY",
        "Thu 4 Mar 14:00, THURSDAY",
        "Sat 11 Mar 14:00 2028, SATURDAY"
    })
    void a_workshop_goes_to_its_new_day_however_far_that_is(String start, String weekday) {
        TestClass workshop = new TestClass(workshop("Sat 13 Mar 14:00")).book("Sat 13 Mar 14:00", 2);
        Set<Slot> booked = Set.of(workshop.session("Sat 13 Mar 14:00"));

        MoveDecision decision = workshop.edit(workshop(start)).decide("SATURDAY 14:00", weekday + " 14:00");

        assertThat(decision.target(at("Sat 13 Mar 14:00"))).contains(workshop.session(start));
        assertThat(decision.couldMoveAny(booked)).isTrue();
    }

    @Test
    void every_possible_successor_stays_cancelled_until_staff_choose_one() {
        TestClass weekly =
                new TestClass("tue 16:00-17:00").book("Tue 9 Mar 16:00", 1).cancelDate("Tue 2 Mar 16:00");
        List<String> successors = List.of("Wed 3 Mar 16:00", "Thu 4 Mar 16:00");

        assertThat(successors).allMatch(weekly.edit("wed 16:00-17:00; thu 16:00-17:00")::isCancelled);
        weekly.move("TUESDAY 16:00", "THURSDAY 16:00");

        assertThat(successors).filteredOn(weekly::isCancelled).containsExactly("Thu 4 Mar 16:00");
    }

    @Test
    void a_booking_that_stays_keeps_a_seat_on_each_day() {
        MoveDecision decision = yoga.edit("tue 13:00-14:00; wed 12:00-13:00; thu 12:00-13:00")
                .decide("TUESDAY 12:00", "WEDNESDAY 12:00");

        assertThat(decision.afterMoving(List.of(), Set.of(at(NOON)))).isEmpty();
        assertThat(pairs(decision.afterMoving(List.of(bookingAt(NOON)), Set.of(at(NOON)))))
                .containsExactlyInAnyOrder(NOON + " > Wed 3 Mar 12:00", NOON + " > Thu 4 Mar 12:00");
    }

    @Test
    void a_group_gets_the_seats_of_the_group_that_took_its_own_but_only_if_somebody_moved() {
        MoveDecision decision = yoga.edit("tue 16:00-18:00").decide("TUESDAY 12:00", "TUESDAY 17:00");

        assertThat(decision.whileMoving(Set.of(at(NOON)))).isEmpty();
        assertThat(pairs(decision.afterMoving(List.of(), Set.of(at(NOON)))))
                .containsExactlyInAnyOrder(ONE + " > Tue 2 Mar 17:00", ONE + " > Tue 2 Mar 16:00");
        assertThat(pairs(decision.afterMoving(List.of(bookingAt(NOON)), Set.of())))
                .containsExactlyInAnyOrder(ONE + " > Tue 2 Mar 17:00", NOON + " > Tue 2 Mar 16:00");
    }

    @Test
    void a_group_whose_move_may_fail_does_not_lose_its_seats_to_one_that_has_none_to_give() {
        yoga.edit("tue 13:00-15:00; fri 12:00-13:00").edit("tue 14:00-15:00; fri 12:00-13:00");

        MoveDecision decision = yoga.decide("TUESDAY 12:00", "FRIDAY 12:00", "TUESDAY 13:00", "TUESDAY 14:00");

        assertThat(pairs(decision.whileMoving(Set.of(at(NOON), at(ONE))))).containsExactly(NOON + " > Tue 2 Mar 14:00");
        assertThat(pairs(decision.afterMoving(List.of(bookingAt(NOON), bookingAt(ONE)), Set.of())))
                .contains(NOON + " > Tue 2 Mar 14:00");
    }
}
