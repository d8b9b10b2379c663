package dev.bookpost.tests.timetable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.application.studio.classmove.ClassMoves.Obstacle;
import dev.bookpost.application.studio.classmove.ClassMoves.Result;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.timetable.WeeklyTime;
import dev.bookpost.tests.booking.QueuedEmails;
import dev.bookpost.tests.booking.StudioFixture;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ClassMovesTest extends StudioFixture {

    private final ClassMoves moves =
            new ClassMoves(STUDIO.transactions, STUDIO.useCases.approvals().lifecycle(), STUDIO.useCases.clock());
    private final UUID group = STUDIO.resource(
            "'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '16:00-18:00'}, 'teacher': '"
                    + UUID.randomUUID() + "'");
    private final Person regular = STUDIO.member("Regular");
    private final Person guest = STUDIO.member("Guest");
    private final Member owner = STUDIO.operator.member();

    private Result move(String... fromAndTo) {
        Map<WeeklyTime, WeeklyTime> times = new HashMap<>();
        for (int i = 0; i < fromAndTo.length; i += 2) {
            times.put(WeeklyTime.parse(fromAndTo[i]), WeeklyTime.parse(fromAndTo[i + 1]));
        }
        return moves.move(owner, group, times);
    }

    @Test
    void bookings_waitlists_and_substitutes_move_with_one_email_per_member() {
        Person waiting = STUDIO.member("Waiting");
        String substitute = "Lee " + UUID.randomUUID();
        regular.client().post("/api/series", request(group, 40, "'weeks': 3")).expect(201);
        book(guest, group, 40);
        join(waiting, group, 40).expect(201);
        String body = TestStudio.times(40 + WEEK, 41 + WEEK).replace("}", ", 'teacher': '" + substitute + "'}");
        OWNER.send("PUT", "/api/resources/" + group + "/substitute", body).expect(204);
        edit(group, "'hours': {'tue': '16:30-17:30', 'thu': '16:00-17:00'}");
        STUDIO.useCases.waitlists().review();

        assertThat(moves.list(owner, group))
                .extracting(old -> old.from() + " " + old.bookings() + " " + old.suggested())
                .containsExactly("TUESDAY 16:00 4 TUESDAY 16:30");
        assertThat(move("TUESDAY 16:00", "TUESDAY 16:30")).isEqualTo(new Result(4, 2, Map.of()));

        assertThat(moves.list(owner, group)).isEmpty();
        assertThat(emails(regular)).containsExactly("series-booked", "class-moved");
        assertThat(emails(guest)).containsExactly("booking-confirmed", "booking-changed");
        assertThat(emails(waiting)).containsExactly("class-moved");
        assertThat(email(regular, "class-moved"))
                .contains("Tuesday 16:00", "Tuesday 16 March, 16:30", substitute + " teaches on Tuesday 9 March");
        assertThat(email(regular, "booking-reminder")).contains("16 March, 16:30");
        assertThat(email(waiting, "class-moved")).contains("still on the waitlist");
        act(regular, bookings(regular, "id").getFirst(), "cancel-following").expect(200);
        assertThat(emails(regular)).endsWith("class-moved", "series-cancelled");
        assertThat(bookings(waiting, "start")).containsExactly("2027-03-02T16:30:00Z");
    }

    @Test
    void full_sessions_that_follow_each_other_move_together_and_calendars_are_updated() throws IOException {
        List<String> ids = List.of(book(regular, group, 40), book(regular, group, 41));
        book(guest, group, 40);
        book(guest, group, 41);
        edit(group, "'hours': {'tue': '16:30-18:30'}");
        assertThat(move("TUESDAY 16:00", "TUESDAY 16:30", "TUESDAY 17:00", "TUESDAY 17:30"))
                .isEqualTo(new Result(4, 2, Map.of()));
        assertThat(QueuedEmails.of(STUDIO, regular, "class-moved")
                        .getFirst()
                        .getAttachments()
                        .getFirst()
                        .readAllData())
                .contains(ids)
                .contains("SEQUENCE:1", "DTSTART:20270302T173000Z", "URL:https://studio.example/bookings/");
    }

    @Test
    void a_booking_stays_if_the_new_time_is_full_or_closed() {
        book(regular, group, 40);
        book(regular, group, 40 + WEEK);
        edit(group, "'hours': {'tue': '16:00-18:00', 'wed': '16:00-17:00'}");
        book(guest, group, 64);
        book(STUDIO.member("Last"), group, 64);
        edit(group, "'hours': {'wed': '16:00-17:00'}, 'closures': [{'from': '2027-03-10', 'to': '2027-03-10'}]");
        assertThat(move("TUESDAY 16:00", "WEDNESDAY 16:00"))
                .isEqualTo(new Result(0, 0, Map.of(Obstacle.FULL, 1, Obstacle.CLOSED, 1)));
        assertThat(emails(regular)).containsExactly("booking-confirmed", "booking-confirmed", "details-changed");
        assertThatThrownBy(() -> move("TUESDAY 16:00", "WEDNESDAY 17:00")).hasMessage("off-grid");
        assertThatThrownBy(() -> WeeklyTime.parse("TUESDAY")).hasMessage("invalid-request");
        assertThatThrownBy(() -> moves.move(guest.member(), group, Map.of())).hasMessage("forbidden");
    }

    @Test
    void a_visit_stays_on_its_pass_when_the_class_moves_past_its_last_day() {
        edit(group, "'requiresPass': true");
        issue(regular, "'visits': 1, 'validUntil': '2027-03-02'");
        issue(regular, "'visits': 5");
        book(regular, group, 40);
        edit(group, "'hours': {'wed': '16:00-17:00'}");
        assertThat(move("TUESDAY 16:00", "WEDNESDAY 16:00").moved()).isEqualTo(1);
        assertThat(balances(regular)).containsExactly("0", "5");
    }

    @Test
    void two_seats_of_one_member_move_together() {
        book(regular, group, 40);
        book(regular, group, 40);
        edit(group, "'hours': {'wed': '16:00-17:00'}");
        assertThat(move("TUESDAY 16:00", "WEDNESDAY 16:00")).isEqualTo(new Result(2, 1, Map.of()));
        assertThat(email(regular, "class-moved")).containsOnlyOnce("Wednesday 3 March, 16:00 – 17:00");
    }

    @Test
    void only_a_new_clash_or_a_seat_at_the_new_time_keeps_a_booking_from_moving() {
        book(regular, group, 40);
        book(regular, STUDIO.resource("'capacity': 1"), 40);
        book(guest, group, 40 + WEEK);
        book(guest, STUDIO.resource("'capacity': 1"), 41 + WEEK);
        book(guest, group, 40 + 2 * WEEK);
        edit(group, "'hours': {'tue': '16:30-17:30'}");
        String rebooked = request(group, 40 + 2 * WEEK, "").replace(":00:00Z", ":30:00Z");
        guest.client().post("/api/bookings", rebooked).expect(201);
        assertThat(move("TUESDAY 16:00", "TUESDAY 16:30")).isEqualTo(new Result(1, 1, Map.of(Obstacle.CLASH, 2)));
        assertThat(emails(regular)).endsWith("booking-changed");
    }
}
