package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The class list, Day, Week and the resource form. */
@Tag("slow")
class DeskPagesTest extends StudioFixture {
    private static final int CLASS = 33;
    private static final String DAY = "/studio/day?day=2027-03-02";

    private final String tag = UUID.randomUUID().toString().substring(0, 8);
    private final Person desk = STUDIO.operator;
    private final Person member = STUDIO.member("Joanna " + tag);
    private final UUID yoga = STUDIO.resource("""
            'capacity': 2, 'lengths': [60], 'everyMinutes': 60, 'hours': {'tue': '09:00-11:00'},
            'requiresPass': true, 'teacher': 'Teacher %s'""".formatted(tag));
    private final String list = classList(yoga, CLASS);

    @Test
    void the_class_list_shows_the_head_count_and_each_balance() {
        issue(member, "'visits': 3");
        book(member, yoga, CLASS);
        Person other = holder();
        act(other, book(other, yoga, CLASS), "cancel").expect(200);

        assertThat(desk.page(list))
                .contains("1 of 2 booked", "2 of 3 visits left", "10 of 10 visits left")
                .containsOnlyOnce("Running out");
    }

    @Test
    void a_partial_name_is_completed_on_the_class_page() {
        issue(member, "'visits': 3");

        assertThat(add("who=" + tag))
                .contains(
                        "0 of 2 booked",
                        "Joanna " + tag,
                        "value=\"" + member.member().id())
                .doesNotContain("class=\"err\"", "panel bad");
        assertThat(add("member=" + member.member().id())).contains("1 of 2 booked");
    }

    @Test
    void a_walk_in_gets_one_visit_and_one_seat_however_often_the_form_is_sent() {
        add("key=" + tag, "walkIn=1", "name=Visitor " + tag);

        assertThat(add("key=" + tag, "walkIn=1", "name=Visitor " + tag)).contains("1 of 2 booked", "0 of 1 visit left");
        assertThat(passesOf("Visitor " + tag)).hasSize(1);
    }

    @Test
    void a_member_gets_a_single_visit_only_on_request_and_only_with_a_seat() {
        String who = "member=" + member.member().id();
        assertThat(add(who)).contains("0 of 2 booked", "Add with a single visit");

        String first = book(holder(), yoga, CLASS);
        book(holder(), yoga, CLASS);
        assertThat(add(who, "singleVisit=1")).contains("This time is taken");
        assertThat(balances(member)).isEmpty();

        act(desk, first, "cancel").expect(200);
        add(who, "singleVisit=1");
        assertThat(balances(member)).containsExactly("0");
        assertThat(emails(member)).containsExactly("booking-confirmed");
    }

    @Test
    void no_single_visit_is_issued_to_someone_who_has_a_pass() {
        issue(member, "'visits': 3");

        add("member=" + member.member().id(), "singleVisit=1");

        assertThat(balances(member)).containsExactly("2");
    }

    @Test
    void a_long_list_is_paged_and_counted_in_full() {
        UUID hall = STUDIO.resource("'capacity': 201");
        insertBookings(hall, 5_000, null);

        String first = desk.page(classList(hall, 5_000));

        assertThat(first).contains("201 of 201 booked", "Add to waitlist", "Cancel 201 bookings");
        assertThat(first.split("<tr id=")).hasSize(1 + 200);
        int link = first.indexOf("/studio/bookings", first.indexOf("rel=\"next\""));
        String next = first.substring(link, first.indexOf('"', link)).replace("&amp;", "&");
        assertThat(desk.page(next)).containsOnlyOnce("<tr id=");
    }

    @Test
    void the_day_shows_teachers_waitlists_and_cancelled_classes() {
        book(holder(), yoga, CLASS);
        book(holder(), yoga, CLASS);
        join(holder(), yoga, CLASS).expect(201);
        assertThat(rowsOnDay()).contains("Teacher " + tag);
        desk.submit(list, "action=substitute", "teacher=Cover " + tag);
        desk.submit(classList(yoga, CLASS + 1), "reason=Illness", "empty=1");

        assertThat(rowsOnDay())
                .containsSubsequence("2 of 2", "Cover " + tag, "1 waiting", "10:00", "Cancelled")
                .doesNotContain("Closed");
    }

    @Test
    void the_week_shows_private_lessons_to_staff_only() {
        String booking = book(member, STUDIO.resource("'capacity': 1"), CLASS);

        assertThat(desk.page("/studio/week")).contains("/bookings/" + booking, "Joanna " + tag);
        assertThat(desk.page("/timetable")).doesNotContain("Joanna " + tag);
    }

    @Test
    void the_resource_form_asks_for_the_readers_language_first() {
        Person reader = STUDIO.person("Bilingual", Role.VIEWER);

        assertThat(reader.page("/studio/resources/new")).containsSubsequence("\"names.en\"", "\"names.ko\"");
        assertThat(reader.page("/studio/resources/new?language=ko"))
                .containsSubsequence("\"names.ko\"", "\"names.en\"");
    }

    @Test
    void closing_a_booked_day_lists_its_bookings_and_the_offer_to_cancel_them_stays_reachable() {
        issue(member, "'visits': 3");
        book(member, yoga, CLASS);
        String closed =
                "/studio/bookings?resource=%s&from=%s&to=%s".formatted(yoga, TestStudio.at(24), TestStudio.at(48));

        assertThat(save("hours.tue=09:00-11:00", "from=2027-03-02", "reason=Flood"))
                .containsSubsequence("This time is closed", "value=\"Flood\"", "Cancel 1 booking", "Joanna " + tag);
        assertThat(desk.page("/studio/resources/" + yoga).replace("&amp;", "&")).contains(closed);
        assertThat(rowsOnDay()).contains("Move or cancel");

        desk.submit(closed, "action=cancelClosed", "reason=Flood");
        assertThat(emails(member)).containsExactly("booking-confirmed", "booking-cancelled");
        assertThat(balances(member)).containsExactly("3");
    }

    @Test
    void shifting_a_class_offers_to_move_its_bookings_until_they_are_moved() {
        issue(member, "'visits': 3");
        book(member, yoga, CLASS);
        book(member, yoga, CLASS + WEEK);
        String settings = "/studio/resources/" + yoga;

        assertThat(save("hours.tue=09:30-10:30"))
                .contains("Tuesday 09:00 · 2 bookings", "selected>Move to Tuesday 09:30");
        assertThat(desk.page(list)).contains("href=\"" + settings + "\">Move them together");
        assertThat(desk.page(settings)).contains("Move bookings and email members");
        member.client().sendForm(settings + "/moves", "").expect(403);
        OWNER.sendForm(settings + "/moves", "move.someday=later").expect(400);

        assertThat(desk.submit(settings + "/moves", "move.TUESDAY+09:00=TUESDAY 09:30"))
                .contains("2 bookings were moved")
                .doesNotContain("Move bookings and email members");
        assertThat(bookings(member, "start")).containsExactly("2027-03-02T09:30:00Z", "2027-03-09T09:30:00Z");
    }

    @Test
    void the_day_shows_a_weekly_request_once() {
        UUID lesson = STUDIO.resource("'approval': 'manual'");
        member.submit("/resources/%s/weekly?minutes=60&start=%s".formatted(lesson, TestStudio.at(CLASS)), "weeks=3");

        assertThat(bookings(member, "id"))
                .hasSize(3)
                .filteredOn(id -> desk.page(DAY).contains("approve-" + id))
                .hasSize(1);
    }

    @Test
    void long_weekly_requests_do_not_hide_a_later_request() {
        UUID hall = STUDIO.resource("'capacity': 201, 'approval': 'manual'");
        insertBookings(hall, 6_000, UUID.randomUUID());

        String later = book(holder(), hall, 6_001);

        assertThat(desk.page(DAY)).contains("approve-" + later);
    }

    @Test
    void bookings_at_an_overlapping_old_time_are_counted_and_drawn_apart_from_the_sessions() {
        Stream.of(CLASS, CLASS + 1, CLASS + 1).forEach(hour -> book(holder(), yoga, hour));
        join(holder(), yoga, CLASS + 1).expect(201);
        edit(yoga, "'hours': {'tue': '09:30-11:30'}");
        String session = list.replace(":00:00Z", ":30:00Z");

        SoftAssertions.assertSoftly(softly -> {
            softly.assertThat(desk.page(session))
                    .contains("0 of 2 booked · 3 bookings at an overlapping time<", "Move them together");
            softly.assertThat(desk.page(list)).contains("1 of 2 booked", "Move them together");
            softly.assertThat(rowsOnDay()).containsSubsequence(">09:30<", "0 of 2", ">10:30<", "0 of 2");
            softly.assertThat(desk.page(DAY).replace("&amp;", "&")).contains(session, list, classList(yoga, CLASS + 1));
        });
    }

    @Test
    void a_booked_session_keeps_its_own_count_beside_an_old_time() {
        book(holder(), yoga, CLASS);
        edit(yoga, "'hours': {'tue': '09:30-10:30'}");
        String half = request(yoga, CLASS, "").replace(":00:00Z", ":30:00Z");
        holder().client().post("/api/bookings", half).expect(201);
        assertThat(rowsOnDay())
                .containsSubsequence(">09:00<", "1 of 2", "Move or cancel", ">09:30<", "1 of 2")
                .containsOnlyOnce("Move or cancel");
        assertThat(desk.page(list)).contains("1 of 2 booked · 1 booking at an overlapping time");
    }

    @Test
    void all_bookings_off_the_schedule_are_counted_although_few_are_listed() {
        UUID hall = STUDIO.resource("'capacity': 201, 'hours': {'mon': '01:00-02:00'}");
        Stream.of(5_100, 5_101, 5_102).forEach(hour -> insertBookings(hall, hour, null));
        assertThat(desk.page("/studio/resources/" + hall))
                .contains("no longer fit this schedule: 603", "Only the first 500");
    }

    @Test
    void a_move_lists_the_booked_and_waiting_people_who_got_no_email() {
        Person waiting = STUDIO.member("Waiting " + tag);
        issue(waiting, "'visits': 3");
        issue(member, "'visits': 3");
        book(member, yoga, CLASS);
        book(member, yoga, CLASS + WEEK);
        book(holder(), yoga, CLASS);
        join(waiting, yoga, CLASS).expect(201);
        removeAddress(member, "030 445566");
        removeAddress(waiting, "030 778899");
        String before = desk.page(list);
        edit(yoga, "'hours': {'tue': '09:30-10:30'}");
        String after = desk.submit("/studio/resources/" + yoga + "/moves", "move.TUESDAY+09:00=TUESDAY 09:30");

        SoftAssertions.assertSoftly(softly -> {
            softly.assertThat(before).containsSubsequence("Waiting " + tag, "No email address", "030 778899");
            softly.assertThat(after)
                    .containsOnlyOnce("030 445566")
                    .contains("Joanna " + tag, "Waiting " + tag, "030 778899")
                    .doesNotContain("Holder");
        });
    }

    private static void removeAddress(Person person, String phone) {
        UUID id = person.member().id();
        STUDIO.db.execute(
                "update member set email = ?, phone = ? where id = ?",
                Member.noEmail(id).value(),
                phone,
                id);
    }

    /** Inserts one more booking than fits a page. Those of a series are pending. */
    private void insertBookings(UUID resource, int hour, UUID series) {
        STUDIO.db.execute(
                """
                insert into booking (id, resource_id, unit, member_id, note, starts_at, ends_at, free_again_at, request,
                                     revision, status_fixed_at, created_at, series_id, status, hold_until)
                select gen_random_uuid(), ?, n, ?, '', start, start + '1 hour', start + '1 hour', 0, 0, now(), now(), series,
                       case when series is null then 'CONFIRMED' else 'PENDING' end,
                       case when series is not null then start end
                from generate_series(1, 201) n, cast(? as timestamptz) start, cast(? as uuid) series
                """, resource, member.member().id(), TestStudio.at(hour).toString(), series);
    }

    private String save(String... changes) {
        String path = "/studio/resources/" + yoga;
        Stream<String> unchanged = Stream.of(
                "seen=" + Browser.valueOf("seen", desk.page(path)),
                "names.en=Yoga",
                "capacity=2",
                "lengths=60",
                "everyMinutes=60",
                "requiresPass=true");
        return desk.submit(path, Stream.concat(unchanged, Stream.of(changes)).toArray(String[]::new));
    }

    /** Returns the class's rows in the Day page's list. */
    private String rowsOnDay() {
        return Stream.of(desk.page(DAY).split("<li>"))
                .filter(row -> row.startsWith("<a id=\"" + yoga))
                .map(row -> row.substring(0, row.indexOf("</li>")))
                .collect(Collectors.joining());
    }

    private Person holder() {
        Person holder = STUDIO.member("Holder");
        issue(holder, "'visits': 10");
        return holder;
    }

    private static List<String> passesOf(String name) {
        return STUDIO.column("select p.id from member_pass p join member m on m.id = member_id where name = ?", name);
    }

    private String add(String... fields) {
        Stream<String> hidden = Stream.of("action=add", "start=2027-03-02T09:00", "minutes=60", "confirm=1");
        return desk.submit(list, Stream.concat(hidden, Stream.of(fields)).toArray(String[]::new));
    }

    @Test
    void staff_are_told_whom_to_phone_when_a_class_moves_or_is_cancelled() {
        issue(member, "'visits': 3");
        book(member, yoga, CLASS);
        book(holder(), yoga, CLASS);
        removeAddress(member, "030 445566");
        assertThat(desk.page(list))
                .containsSubsequence("1 person can’t be emailed", "Joanna " + tag, "030 445566</a> · No email address")
                .doesNotContain("email each member");
        edit(yoga, "'hours': {'tue': '09:30-11:30'}");
        assertThat(desk.page("/studio/resources/" + yoga))
                .containsSubsequence(
                        "1 person can’t be emailed",
                        "Joanna " + tag,
                        "030 445566</a> · No email address",
                        "Move bookings")
                .doesNotContain("Each member gets");
        assertThat(desk.submit(list, "reason=Illness"))
                .contains("2 bookings were cancelled", "1 person to call", "No email address", "030 445566")
                .doesNotContain("email each member");
    }

    @Test
    void the_approval_setting_says_how_to_get_requests_by_email() {
        assertThat(desk.page("/studio/resources/" + yoga)).contains("select Approval requests under Notifications");
    }
}
