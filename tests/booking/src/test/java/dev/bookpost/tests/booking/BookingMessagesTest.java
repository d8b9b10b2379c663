package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.report.MonthlyReports.MonthlyReport;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.YearMonth;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.simplejavamail.api.email.Email;

/** Emails and pages say who did what, what it cost and who teaches. */
class BookingMessagesTest extends StudioFixture {
    private final String teacher = "Kim " + UUID.randomUUID();
    private final UUID room = STUDIO.resource(
            "'requiresPass': true, 'freeCancelHours': 12, 'reminderLead': 'PT1H', 'teacher': '" + teacher + "'");
    private final Person member = STUDIO.member("Caller");

    @BeforeEach
    void issuePass() {
        issue(member, "'visits': 5");
    }

    @Test
    void confirmations_show_the_teacher_and_the_balance() {
        String booking = book(member, room, 40);
        assertThat(List.of(email(member, "booking-confirmed"), member.page("/bookings/" + booking)))
                .allSatisfy(text -> assertThat(text).contains(teacher, "4 of 5 visits left"));
        String weekly = "/resources/%s/weekly?minutes=60&start=%s".formatted(room, TestStudio.at(50));
        assertThat(member.submit(weekly, "weeks=3")).contains("The weekly dates are booked");
        assertThat(email(member, "series-booked")).contains(teacher, "1 of 5 visits left");
    }

    @Test
    void the_reminder_and_the_pages_name_the_substitute() {
        String booking = book(member, room, 40);
        String substitute = "Lee " + UUID.randomUUID();
        String body = TestStudio.times(40, 41).replace("}", ", 'teacher': '" + substitute + "'}");
        OWNER.send("PUT", "/api/resources/" + room + "/substitute", body).expect(204);
        String choice = "/resources/%s/book?minutes=60&start=%s".formatted(room, TestStudio.at(40));
        assertThat(List.of(email(member, "booking-reminder"), member.page("/bookings/" + booking), member.page(choice)))
                .allSatisfy(text -> assertThat(text).contains(substitute).doesNotContain(teacher));
    }

    @Test
    void the_desk_cancels_at_the_request_of_a_caller() {
        String booking = book(member, room, 40);
        String cancel = "/bookings/" + booking + "/cancel";
        assertThat(STUDIO.operator.page(cancel)).contains("name=\"memberAsked\"");
        STUDIO.operator.submit(cancel, "memberAsked=1");
        assertThat(List.of(email(member, "booking-cancelled"), member.page("/bookings/" + booking)))
                .allSatisfy(text -> assertThat(text)
                        .contains("at your request", "returned to your pass", "5 of 5 visits left")
                        .doesNotContain("we had to cancel", "ou cancelled", "by you"));
        assertThat(STUDIO.operator.page("/bookings/" + booking)).contains("at the member’s request");
    }

    @Test
    void the_desk_chooses_whether_a_late_caller_is_charged() {
        STUDIO.operator.submit("/bookings/" + book(member, room, 15) + "/cancel", "memberAsked=free");
        assertThat(email(member, "booking-cancelled"))
                .contains("5 of 5 visits left")
                .doesNotContain("won’t be");
        String late = book(member, room, 15);
        STUDIO.operator.submit("/bookings/" + late + "/cancel", "memberAsked=1");
        assertThat(List.of(email(member, "booking-cancelled"), member.page("/bookings/" + late)))
                .allSatisfy(text -> assertThat(text).contains("won’t be returned", "4 of 5 visits left"));
    }

    @Test
    void a_cancelled_series_says_who_cancelled_and_what_it_cost() {
        member.client().post("/api/series", request(room, 15, "'weeks': 3")).expect(201);
        act(member, bookings(member, "id").getFirst(), "cancel-following").expect(200);
        assertThat(email(member, "series-cancelled"))
                .contains("You cancelled", "1 date was past the deadline", "4 of 5 visits left");
    }

    @Test
    void an_unanswered_offer_is_not_called_a_request() {
        Person waiting = STUDIO.member("Waiting");
        issue(waiting, "'visits': 1");
        String booking = book(member, room, 15);
        join(waiting, room, 15).expect(201);
        act(member, booking, "cancel").expect(200);
        assertThat(email(waiting, "waitlist-offer")).contains(teacher);
        STUDIO.db.execute("update booking set hold_until = created_at where offered and resource_id = ?", room);
        STUDIO.transactions.run(STUDIO.useCases.approvals()::expireHolds);
        String page = waiting.page("/bookings/" + bookings(waiting, "id").getFirst());
        assertThat(List.of(email(waiting, "booking-failed"), page))
                .allSatisfy(text ->
                        assertThat(text).contains("wasn’t accepted in time").doesNotContain("equest"));
    }

    @Test
    void someone_without_a_pass_is_told_first_how_to_get_one() {
        String choice = "/resources/%s/book?minutes=60&start=%s".formatted(room, TestStudio.at(40));
        assertThat(STUDIO.visitor.get(choice).response().body())
                .containsSubsequence("ask the studio for one", "name=\"email\"")
                .doesNotContain("from your pass");
        assertThat(STUDIO.member("Newcomer").page(choice))
                .contains("ask the studio for one")
                .doesNotContain("from your pass", "name=\"again\"");
        assertThat(member.page(choice)).contains("from your pass", "5 of 5 visits left", "name=\"again\"");
    }

    @Test
    void calendar_entries_name_the_studio() {
        String booking = book(member, room, 40);
        Email email = QueuedEmails.of(STUDIO, member, "booking-confirmed").getFirst();
        assertThat(List.of(email.getCalendarText(), member.page("/bookings/" + booking + "/calendar.ics")))
                .allSatisfy(text -> assertThat(text).contains("SUMMARY:Room · "));
    }

    @Test
    void archiving_does_not_change_the_occupancy_of_a_month() {
        book(member, room, 40);
        Supplier<List<MonthlyReport>> reports = () -> Stream.of(2, 3)
                .map(month -> STUDIO.useCases
                        .reports()
                        .month(STUDIO.operator.member(), YearMonth.of(2027, month), Locale.ENGLISH))
                .toList();
        List<MonthlyReport> before = reports.get();
        edit(room, "'archived': true");
        assertThat(reports.get())
                .usingRecursiveComparison()
                .ignoringCollectionOrder()
                .isEqualTo(before);
        assertThat(OWNER.get("/api/reports/2027-04").response().body()).doesNotContain(room.toString());
    }

    @ParameterizedTest
    @CsvSource({"en, 3 visits from your pass, deducted only once", "ko, 이용권 3회, 한 번만 차감"})
    void a_request_and_its_approval_describe_one_charge(String language, String visits, String once) {
        STUDIO.db.execute(
                "update member set locale = ? where id = ?",
                language,
                member.member().id());
        edit(room, "'approval': 'manual'");
        member.client().post("/api/series", request(room, 40, "'weeks': 3")).expect(201);
        act(STUDIO.operator, bookings(member, "id").getFirst(), "approve").expect(200);
        assertThat(emails(member))
                .hasSize(2)
                .allSatisfy(kind -> assertThat(email(member, kind)).contains(visits, once));
    }

    @Test
    void a_late_canceller_is_told_once_when_the_visit_is_returned_after_all() {
        List<String> late =
                Stream.of(15, 17, 19).map(hour -> book(member, room, hour)).toList();
        late.forEach(booking -> act(member, booking, "cancel").expect(200));

        STUDIO.operator.submit(classList(room, 15), "reason=The teacher is ill");
        assertThat(emails(member)).endsWith("cancellation-excused");
        assertThat(email(member, "cancellation-excused"))
                .contains("15:00", "closed", "1 visit was returned", "3 of 5 visits left");
        act(STUDIO.operator, late.get(1), "waive").expect(200);
        act(STUDIO.operator, late.get(1), "waive").expect(200);
        assertThat(email(member, "cancellation-excused"))
                .contains("17:00", "4 of 5 visits left")
                .doesNotContain("closed");
        edit(room, "'closures': [{'from': '2027-03-01', 'to': '2027-03-01'}]");
        assertThat(QueuedEmails.of(STUDIO, member, "cancellation-excused")).hasSize(3);
        assertThat(member.page("/bookings/" + late.getLast())).contains("Late cancellation excused");
    }

    @Test
    void a_confirmation_after_the_deadline_says_what_cancelling_would_cost() {
        String ended = "free cancellation period has ended";
        book(member, room, 40);
        assertThat(email(member, "booking-confirmed")).doesNotContain(ended);
        String late = book(member, room, 15);
        member.client().post("/api/series", request(room, 17, "'weeks': 2")).expect(201);

        SoftAssertions.assertSoftly(softly -> {
            softly.assertThat(email(member, "booking-confirmed")).contains(ended, "won’t be returned");
            softly.assertThat(member.page("/bookings/" + late)).contains(ended);
            softly.assertThat(email(member, "series-booked")).contains(ended + " for Monday 1 March.");
        });
    }

    @Test
    void a_card_gives_the_date_once() {
        String thursday = "/bookings/" + book(member, room, 88);
        String tomorrow = "/bookings/" + book(member, room, 40);
        for (String page : List.of("", "/cancel")) {
            assertThat(member.page(thursday + page))
                    .contains("Thu 4 March<br>")
                    .doesNotContain("Thursday 4 March 2027");
            assertThat(member.page(thursday + page)).doesNotContain(">Thursday 4 March");
            assertThat(member.page(tomorrow + page)).contains("Tomorrow<br>", "Tuesday 2 March");
        }
    }
}
