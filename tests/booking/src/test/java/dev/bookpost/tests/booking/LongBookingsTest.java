package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.report.MonthlyReports.Figures;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.YearMonth;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A hall is hired for a week from 31 January 2028, 20:00, which is eleven months ahead. */
class LongBookingsTest extends StudioFixture {
    private final UUID hall = STUDIO.resource("'lengths': [90, 270, 10080], 'horizonDays': 700");
    private final Person member = STUDIO.member("Tenant");

    @BeforeEach
    void hire() {
        member.client()
                .post(
                        "/api/bookings",
                        "{'resourceId': '%s', 'start': '2028-01-31T20:00:00Z', 'end': '2028-02-07T20:00:00Z'}"
                                .formatted(hall))
                .expect(201);
    }

    private Figures figures(int month) {
        return STUDIO
                .useCases
                .reports()
                .month(STUDIO.operator.member(), YearMonth.of(2028, month), Locale.ENGLISH)
                .resources()
                .stream()
                .filter(row -> row.resourceId().equals(hall))
                .findFirst()
                .orElseThrow()
                .figures();
    }

    @ParameterizedTest
    @ValueSource(ints = {60, 10_080})
    void the_time_is_divided_between_the_months_and_the_booking_counts_once(int offeredLength) {
        edit(hall, "'lengths': [" + offeredLength + "]");

        assertThat(figures(1)).isEqualTo(new Figures(1, 1, 0, 0)); // 4 of 744 hours
        assertThat(figures(2)).isEqualTo(new Figures(0, 24, 0, 0)); // 164 of 696 hours
        assertThat(figures(3)).isEqualTo(new Figures(0, 0, 0, 0));
    }

    @Test
    void the_month_page_says_what_its_export_includes() {
        assertThat(STUDIO.operator.page("/studio/month?month=2028-02"))
                .contains("every booking that overlaps this month");
    }

    @Test
    void lengths_are_written_in_days_and_hours() {
        assertThat(member.page("/bookings")).contains("7 days").doesNotContain("10,080");
        assertThat(member.page("/resources/" + hall)).contains(">90 min<", ">4 h 30 min<", ">7 days<");
        assertThat(member.page("/resources/" + hall + "?language=ko")).contains(">4시간 30분<", ">7일<", "시작 전까지 무료");
    }

    @Test
    void the_week_page_shows_the_booking_on_each_of_its_days() {
        String link = "/bookings/" + bookings(member, "id").getFirst();
        String week = STUDIO.operator.page("/studio/week?week=2028-02-05");

        assertThat(Pattern.compile(link).matcher(week).results()).hasSize(3);
        assertThat(week).contains("Until Monday 7 February, 20:00");
    }

    @Test
    void a_day_names_the_closure_that_a_long_booking_would_run_into() {
        edit(hall, "'closures': [{'from': '2028-03-10', 'to': '2028-03-10', 'reason': 'Painting'}]");

        assertThat(member.page("/resources/" + hall + "?week=2028-03-01&minutes=10080"))
                .contains("Painting");
    }

    @Test
    void distant_dates_have_a_year() {
        assertThat(member.page("/bookings")).contains("Mon 31 Jan 2028");
        assertThat(member.page("/resources/" + hall + "?week=2028-02-01")).contains("1 to 7 February (2028)");
        assertThat(member.page("/resources/" + hall)).contains(">1 to 7 March<");
        assertThat(member.page("/bookings?language=ko")).contains("2028년 1월 31일 (월)");
    }
}
