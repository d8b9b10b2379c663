package dev.bookpost.tests.booking;

import static dev.bookpost.tests.booking.TestStudio.NOW;
import static dev.bookpost.tests.booking.TestStudio.at;
import static dev.bookpost.tests.booking.TestStudio.request;
import static dev.bookpost.tests.booking.TestStudio.times;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.member.Profile;
import dev.bookpost.domain.studio.booking.BookingRepository.Filter;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrontDeskTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("front_desk");

    private static final String TOMORROW = "start=2027-03-02T09:00";

    private final Person operator = STUDIO.operator;
    private final Person member = STUDIO.member("Guest");
    private final UUID room = STUDIO.resource("'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'horizonDays': 5");

    @Test
    void an_inexact_name_or_someone_elses_address_must_be_confirmed() {
        Person joanna = STUDIO.member("Joanna Smith");
        assertThat(desk(TOMORROW, "who=Anna"))
                .contains("No exact match", joanna.email())
                .doesNotContain("aria-invalid", "class=\"err\"");
        assertThat(desk(TOMORROW, "who=Anna", "name=Anna", "email=" + joanna.email()))
                .contains("different name", "Joanna Smith");
        assertThat(STUDIO.useCases
                        .bookings()
                        .visits(
                                joanna.member(),
                                new Filter(null, null, joanna.member().id(), null, null)))
                .isEmpty();
        assertThat(desk(TOMORROW, "who= joanna  SMITH")).contains("Confirmed", joanna.email());
    }

    @ParameterizedTest
    @CsvSource({
        "Lee Min-ji, minji lee, true",
        "José O’Neil, jose oneil, true",
        "김민지, 김 민지, true",
        "김 민지, 김민지, true",
        "Kim, ＫＩＭ, true",
        "Kim, +82 10 1234 5678, true",
        "Kim, (010) 1234.5678, true",
        "김민지, 기, false",
        "Jörg Müller, joerg MUELLER, true",
        "Özil, Oezil, true",
        "Jan Mueller, Müller, true",
        "Lee Ja-min, Jae, false",
        "Kim, %, false",
        "Kim, - -, false"
    })
    void search_tolerates_how_names_and_numbers_are_typed(String name, String query, boolean expected) {
        STUDIO.useCases.accounts().change(member.member(), new Profile(name, "010-1234-5678", null, null, null));
        assertThat(operator.page("/api/members?query=" + URLEncoder.encode(query, UTF_8))
                        .contains(member.email()))
                .isEqualTo(expected);
    }

    @Test
    void the_desk_and_the_move_page_warn_about_a_second_booking_at_one_time() {
        member.book(room, 33, 34).expect(201);
        String other = member.book(room, 35, 36).text("id");
        String move = "/resources/%s/book?start=%s&minutes=60&move=%s".formatted(room, at(33), other);
        assertThat(member.page(move)).contains("You already have a booking");
        assertThat(operator.page(move)).contains("This member already has a booking");
        member.client().sendForm(move, "again=").expect(409);
        assertThat(desk(TOMORROW, "who=" + member.email())).contains("This member already has a booking");
        assertThat(desk(TOMORROW, "who=" + member.email(), "again=1")).contains("Confirmed");
    }

    @Test
    void only_staff_can_override_notice_and_horizon() {
        assertThat(operator.book(room, 10, 11).problem()).isEqualTo("too-soon");
        override(member, 10).expect(403);
        override(operator, 10).expect(201);
        override(operator, 1_000).expect(201);
        assertThat(override(operator, 9).problem()).isEqualTo("too-soon");
        assertThat(desk("start=2027-03-01T10:00", "who=" + member.email())).contains("Confirmed", "Change end time");
        assertThat(override(operator, 10).problem()).isEqualTo("slot-taken");
    }

    @Test
    void staff_change_the_end_of_a_running_booking_within_capacity() {
        desk("start=2027-03-01T10:00", "who=" + member.email());
        String path = "/bookings/"
                + STUDIO.useCases
                        .bookings()
                        .visits(
                                member.member(),
                                new Filter(null, null, member.member().id(), null, null))
                        .getFirst()
                        .booking()
                        .id();
        operator.book(room, 12, 13).expect(201);
        operator.book(room, 12, 13).expect(201);
        member.client().post("/api" + path + "/reschedule", times(10, 12)).expect(409);
        operator.client().post("/api" + path + "/reschedule", times(10, 12)).expect(200);
        assertThat(operator.submit(path + "/end", "minutes=75")).contains("10:00 – 11:15");
        assertThat(operator.submit(path + "/end", "minutes=121")).contains("This time is taken");
    }

    @Test
    void a_cancelled_class_cannot_be_booked_again() {
        member.book(room, 33, 34).expect(201);
        operator.submit("/studio/bookings?resource=%s&from=%s&to=%s".formatted(room, at(33), at(34)), "reason=Illness");
        assertThat(member.book(room, 33, 34).problem()).isEqualTo("outside-hours");
        member.book(room, 34, 35).expect(201);
    }

    @Test
    void the_closure_form_takes_times_refuses_the_past_and_is_not_blocked_by_old_closures() {
        String old = LocalDate.of(2026, 1, 1)
                .datesUntil(LocalDate.of(2027, 1, 1))
                .limit(100)
                .map(day -> "{'from': '%s', 'to': '%s'}".formatted(day, day))
                .collect(Collectors.joining(","));
        operator.client()
                .send("PATCH", "/api/resources/" + room, "{'closures': [" + old + "]}")
                .expect(200);
        assertThat(addClosure("2026-03-02")).contains("This closure is in the past");
        assertThat(addClosure("2027-03-02")).contains("Tuesday 2 March 2027, 09:00");
        assertThat(member.book(room, 33, 34).problem()).isEqualTo("outside-hours");
        member.book(room, 34, 35).expect(201);
    }

    @Test
    void the_next_time_is_found_after_a_long_closure() {
        UUID closed = STUDIO.resource("'closures': [{'from': '2027-03-01', 'to': '2027-05-31'}]");
        assertThat(member.page("/")).contains(closed + "/book?start=2027-06-01T00:00:00Z");
        assertThat(member.book(closed, 33, 34)
                        .json()
                        .at("/alternatives/0/start")
                        .asText())
                .isEqualTo("2027-06-01T00:00:00Z");
    }

    @Test
    void the_last_day_of_the_horizon_is_not_open_yet() {
        UUID evening = STUDIO.resource("'horizonDays': 5, 'hours': {'sat': '18-20'}");
        assertThat(member.page("/resources/" + evening)).containsPattern("Sat 6<br><span[^>]*>Not open yet");
    }

    @Test
    void the_desk_asks_about_times_that_clock_changes_skip_or_repeat() {
        String who = "who=" + member.email();
        STUDIO.db.execute("update studio set time_zone = 'Europe/Berlin'");
        try {
            assertThat(desk("start=2027-03-28T02:00", who)).contains("clocks go forward");
            assertThat(desk("start=2027-10-31T02:00", who)).contains("T02:00+02:00", "T02:00+01:00");
            assertThat(desk("start=2027-10-31T02:00+01:00", who)).contains("Confirmed", "01:00 – 02:00");
        } finally {
            STUDIO.db.execute("update studio set time_zone = 'UTC'");
        }
    }

    @Test
    void a_class_in_the_repeated_hour_is_closed_when_cancelled() {
        UUID berlin = STUDIO.resource("'timeZone': 'Europe/Berlin'");
        Slot repeated = Slot.of(Instant.parse("2027-10-31T00:30:00Z"), Duration.ofMinutes(50));
        STUDIO.useCases.bookings().cancelAll(operator.member(), berlin, repeated, "Repairs");
        assertThat(STUDIO.useCases.resources().get(berlin).rules().objectionTo(repeated, NOW))
                .contains(Refusal.Code.OUTSIDE_HOURS);
    }

    private String addClosure(String day) {
        String path = "/studio/resources/" + room;
        return operator.submit(
                path,
                "seen=" + Browser.valueOf("seen", operator.page(path)),
                "names.en=Room",
                "hours.tue=09-18",
                "from=" + day,
                "fromTime=09:00",
                "toTime=10:00");
    }

    private Answer override(Person person, int hour) {
        return person.client()
                .post("/api/bookings", request(room, hour, hour + 1).replace("{", "{'override': true, "));
    }

    private String desk(String... fields) {
        return operator.submit(
                "/studio/day",
                Stream.concat(Stream.of(fields), Stream.of("resource=" + room)).toArray(String[]::new));
    }
}
