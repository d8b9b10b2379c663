package dev.bookpost.domain.studio.hours;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TimeRulesTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");
    private static final LocalDate CLOCKS_GO_FORWARD = LocalDate.parse("2027-03-28"); // 02:00 becomes 03:00
    private static final LocalDate CLOCKS_GO_BACK = LocalDate.parse("2027-10-31"); // 03:00 becomes 02:00
    private static final LocalDate MONDAY = LocalDate.parse("2027-03-01");
    private static final Instant BEFORE = Instant.parse("2027-02-28T00:00:00Z");

    @Test
    void a_day_can_have_several_openings_or_none() {
        OpeningHours hours = new OpeningHours(Map.of("mon", "07:00-13:00, 14:00-22:00"));
        assertThat(hours.on(MONDAY, BERLIN))
                .containsExactly(slot("2027-03-01T06:00:00Z", 6), slot("2027-03-01T13:00:00Z", 8));
        assertThat(hours.on(MONDAY.plusDays(1), BERLIN)).isEmpty();
    }

    @Test
    void an_opening_can_run_over_midnight_or_end_there() {
        assertThat(new OpeningHours(Map.of("mon", "22:00-02:00")).on(MONDAY, BERLIN))
                .containsExactly(slot("2027-03-01T21:00:00Z", 4));
        assertThat(new OpeningHours(Map.of("mon", "22:00-24:00")).on(MONDAY, BERLIN))
                .containsExactly(slot("2027-03-01T21:00:00Z", 2));
    }

    @Test
    void there_are_seven_days_with_a_few_openings() {
        assertThatThrownBy(() -> new OpeningHours(Map.of("holidays", "07:00-13:00")))
                .isInstanceOf(RuntimeException.class);
        assertThatThrownBy(() -> new OpeningHours(Map.of("mon", "07:00-07:05,".repeat(1_000) + "08:00-09:00")))
                .isInstanceOf(RuntimeException.class);
    }

    @Test
    void nights_on_which_clocks_change_are_shorter_or_longer() {
        OpeningHours nights = new OpeningHours(Map.of("sun", "00:00-06:00"));
        assertThat(nights.on(CLOCKS_GO_FORWARD, BERLIN)).containsExactly(slot("2027-03-27T23:00:00Z", 5));
        assertThat(nights.on(CLOCKS_GO_BACK, BERLIN)).containsExactly(slot("2027-10-30T22:00:00Z", 7));
    }

    @Test
    void an_opening_that_the_clocks_skip_is_missing() {
        assertThat(new OpeningHours(Map.of("sun", "02:00-03:00")).on(CLOCKS_GO_FORWARD, BERLIN)).isEmpty();
        assertThat(new OpeningHours(Map.of("sun", "01:00-02:30")).on(CLOCKS_GO_FORWARD, BERLIN))
                .containsExactly(slot("2027-03-28T00:00:00Z", 1));
    }

    @Test
    void every_hour_of_a_long_night_is_offered_once() {
        TimeRules rules = rules(Map.of("sat", "22:00-04:00"), 0);
        Instant now = Instant.parse("2027-10-30T00:00:00Z");
        assertThat(rules.slotsOn(CLOCKS_GO_BACK, 60, now)).hasSize(5).doesNotHaveDuplicates();
    }

    @Test
    void a_booking_can_run_over_midnight_if_it_stays_open() {
        Slot overMidnight = slot("2027-03-01T22:30:00Z", 1); // 23:30 in Berlin
        assertThat(anyTime(Map.of()).objectionTo(overMidnight, BEFORE)).isEmpty();
        assertThat(anyTime(Map.of("mon", "22:00-24:00", "tue", "00:00-02:00")).objectionTo(overMidnight, BEFORE))
                .isEmpty();
        assertThat(anyTime(Map.of("mon", "22:00-24:00", "tue", "00:15-02:00")).objectionTo(overMidnight, BEFORE))
                .contains(Code.OUTSIDE_HOURS);
    }

    @Test
    void other_times_are_refused_with_their_reason() {
        TimeRules rules = rules(Map.of("mon", "07:00-13:00"), 2);
        Instant now = Instant.parse("2027-03-01T06:00:00Z"); // Monday, 07:00 in Berlin
        assertThat(rules.objectionTo(slot("2027-03-01T09:00:00Z", 1), now)).isEmpty();
        assertThat(rules.objectionTo(slot("2027-03-01T07:00:00Z", 1), now)).contains(Code.TOO_SOON);
        assertThat(rules.objectionTo(slot("2027-03-01T09:30:00Z", 1), now)).contains(Code.OFF_GRID);
        assertThat(rules.objectionTo(slot("2027-03-01T09:00:00Z", 2), now)).contains(Code.OFF_GRID);
        assertThat(rules.objectionTo(slot("2027-03-01T12:00:00Z", 1), now)).contains(Code.OUTSIDE_HOURS);
        assertThat(rules.objectionTo(slot("2027-05-03T09:00:00Z", 1), now)).contains(Code.TOO_FAR_AHEAD);
    }

    @Test
    void nothing_can_be_booked_into_a_closure() {
        Closure holiday =
                new Closure(LocalDateTime.parse("2027-03-01T10:00"), LocalDateTime.parse("2027-03-02T00:00"), null);
        TimeRules rules = new TimeRules(
                BERLIN, new OpeningHours(Map.of("mon", "07:00-13:00")), DayRange.UNLIMITED, List.of(holiday), List.of(60), 60, 0, 0, 30, false);
        assertThat(rules.slotsOn(MONDAY, 60, BEFORE)).extracting(slot -> slot.start().toString())
                .containsExactly("2027-03-01T06:00:00Z", "2027-03-01T07:00:00Z", "2027-03-01T08:00:00Z");
    }

    @Test
    void the_longest_and_the_farthest_times_are_answered_at_once() {
        TimeRules rules = anyTime(Map.of());
        assertThat(rules.objectionTo(new Slot(BEFORE, Instant.MAX), BEFORE)).contains(Code.OFF_GRID);
        assertThat(rules.objectionTo(new Slot(Instant.MIN, Instant.MAX), BEFORE)).contains(Code.TOO_SOON);
        assertThat(rules.nearestBookable(Instant.MIN, BEFORE)).isEqualTo(BEFORE);
    }

    /** Without lengths and a grid. */
    private static TimeRules anyTime(Map<String, String> hours) {
        return new TimeRules(
                BERLIN, new OpeningHours(hours), DayRange.UNLIMITED, List.of(), List.of(), 0, 0, 0, 30, false);
    }

    private static TimeRules rules(Map<String, String> hours, int noticeHours) {
        return new TimeRules(
                BERLIN, new OpeningHours(hours), DayRange.UNLIMITED, List.of(), List.of(60), 60, 0, noticeHours, 30, false);
    }

    private static Slot slot(String start, int hours) {
        return Slot.of(Instant.parse(start), Duration.ofHours(hours));
    }
}
