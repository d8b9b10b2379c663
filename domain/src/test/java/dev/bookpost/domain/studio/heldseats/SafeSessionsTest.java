package dev.bookpost.domain.studio.heldseats;

import static dev.bookpost.domain.studio.heldseats.TestClass.rules;
import static dev.bookpost.domain.studio.heldseats.TestClass.text;
import static dev.bookpost.domain.studio.heldseats.TestClass.workshop;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which held seats are guaranteed, and which new time is suggested to staff. */
class SafeSessionsTest {

    private static final String FOUR = "Tue 2 Mar 16:00";
    private static final String FIVE = "Tue 2 Mar 17:00";

    private final TestClass yoga = new TestClass("tue 16:00-18:00");
    private final Slot four = yoga.session(FOUR);
    private final Slot five = yoga.session(FIVE);

    private String suggestion(Slot date) {
        return yoga.safeSessions()
                .suggestion(List.of(date))
                .map(WeeklyTime::toString)
                .orElse("none");
    }

    @Test
    void sessions_that_follow_each_other_are_offered_the_same_shift_and_never_merged() {
        yoga.book(FOUR, 1).book(FIVE, 1).edit("tue 16:40-18:40");
        assertThat(Stream.of(four, five).map(this::suggestion)).containsExactly("TUESDAY 16:40", "TUESDAY 17:40");

        yoga.edit("wed 16:00-17:00");
        assertThat(Stream.of(four, five).map(this::suggestion)).containsOnly("none");
        assertThat(yoga.safeSessions().safeSessions(four)).isEmpty();
    }

    @Test
    void nothing_is_suggested_for_a_time_that_could_have_become_either_of_two_sessions() {
        yoga.book(FIVE, 1).edit("tue 16:40-18:40");
        assertThat(suggestion(five)).isEqualTo("TUESDAY 17:40");

        yoga.edit("tue 16:20-19:20");
        assertThat(suggestion(five)).isEqualTo("none");
        assertThat(yoga.safeSessions().safeSessions(five)).hasSize(3);
    }

    @ParameterizedTest
    @CsvSource({"2, Wed 3 Mar 16:00", "3, ''"})
    void no_seat_is_guaranteed_unless_they_all_fit(int bookings, String safe) {
        yoga.book(FOUR, bookings).edit("wed 16:00-17:00");

        assertThat(text(yoga.safeSessions().safeSessions(four))).isEqualTo(safe);
        assertThat(suggestion(four)).isEqualTo("WEDNESDAY 16:00");
    }

    @Test
    void a_cancelled_session_guarantees_nothing_so_the_other_one_is_suggested() {
        yoga.book(FOUR, 1).edit("wed 16:00-17:00; thu 16:00-17:00").cancelDate("Wed 3 Mar 16:00");

        assertThat(text(yoga.safeSessions().safeSessions(four))).isEqualTo("Thu 4 Mar 16:00");
        assertThat(suggestion(four)).isEqualTo("THURSDAY 16:00");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void longer_sessions_that_overlap_guarantee_no_seat(int everyMinutes) {
        yoga.book(FOUR, 2).book(FIVE, 2).edit(rules("tue 16:00-19:00", 90, everyMinutes));

        assertThat(yoga.safeSessions().overlapsAnother(four)).isTrue();
        assertThat(yoga.safeSessions().safeSessions(four)).isEmpty();
    }

    @Test
    void a_workshops_only_session_is_safe_although_its_members_are_at_two_old_times() {
        TestClass workshop = new TestClass(workshop("Sat 13 Mar 14:00")).book("Sat 13 Mar 14:00", 1);

        workshop.edit(workshop("Sun 14 Mar 14:00")).book("Sun 14 Mar 14:00", 1).edit(workshop("Tue 13 Apr 14:00"));

        assertThat(Stream.of("Sat 13 Mar 14:00", "Sun 14 Mar 14:00"))
                .map(start -> text(workshop.safeSessions().safeSessions(workshop.session(start))))
                .containsOnly("Tue 13 Apr 14:00");
    }
}
