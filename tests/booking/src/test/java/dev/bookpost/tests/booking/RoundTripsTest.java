package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.booking.ChangeConsent;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the round trips to the database of whole requests, including authentication and commits. */
@Tag("slow")
class RoundTripsTest {
    private static final RecordingPool POOL = new RecordingPool(TestDatabase.create("round_trips"));

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio(POOL, new MovableClock(), 1_000, true);

    private static final int FRIDAY = 4 * 24;
    private static final int WEEK = 7 * 24;

    private final Person ann = memberWithPass("Ann");
    private final Person ben = memberWithPass("Ben");
    private final Person cleo = memberWithPass("Cleo");
    private UUID yoga;

    @BeforeEach
    void startWithOneClass() {
        STUDIO.db.execute("truncate resource cascade");
        yoga = addClass(FRIDAY);
    }

    @Test
    void a_booking_takes_at_most_16_or_17_with_a_key() {
        assertAtMost(16, () -> book(ann, yoga, FRIDAY));
        String body = TestStudio.request(yoga, FRIDAY, FRIDAY + 1).replace('\'', '"');
        assertAtMost(
                17,
                () -> Client.send(ben.client()
                                .request("/api/bookings")
                                .header("Idempotency-Key", "one")
                                .POST(BodyPublishers.ofString(body)))
                        .expect(201));
    }

    @Test
    void a_move_takes_at_most_23() {
        String path = "/api/bookings/" + book(ann, yoga, FRIDAY) + "/reschedule";
        assertAtMost(
                23,
                () -> ann.client()
                        .post(path, TestStudio.times(FRIDAY + WEEK, FRIDAY + WEEK + 1))
                        .expect(200));
    }

    @Test
    void a_cancellation_with_a_promotion_takes_at_most_33() {
        String path = "/api/bookings/" + fill(yoga, FRIDAY) + "/cancel";
        assertAtMost(33, () -> ann.client().post(path, "").expect(200));
        assertThat(STUDIO.useCases.bookings().upcoming(cleo.member())).hasSize(1);
    }

    @Test
    void a_series_of_six_takes_at_most_60() {
        String body = TestStudio.request(yoga, FRIDAY, FRIDAY + 1).replace("}", ", 'weeks': 6}");
        assertAtMost(60, () -> ann.client().post("/api/series", body).expect(201));
    }

    @Test
    void no_change_or_review_takes_more_because_people_wait_for_other_sessions() {
        addFullClass(1);
        Map<String, Integer> few = changeBookings(FRIDAY + WEEK);
        IntStream.range(2, 8).forEach(number -> fill(addClass(FRIDAY + 1 + number), FRIDAY + 1 + number));
        addWaitingMembers(5);

        assertThat(changeBookings(FRIDAY + 3 * WEEK)).isEqualTo(few);
    }

    @Test
    void people_who_are_skipped_add_nothing_to_a_promotion_a_booking_or_the_review() {
        Function<Integer, List<Integer>> measure = hour -> {
            String first = book(ann, yoga, hour);
            String second = book(ben, yoga, hour);
            cleo.client()
                    .post("/api/waitlist", TestStudio.request(yoga, hour, hour + 1))
                    .expect(201);
            addWaitingMembers(hour == FRIDAY ? 1 : 6);
            STUDIO.db.execute(
                    "update waitlist_entry set seq = default where member_id = ?",
                    cleo.member().id());
            return Stream.<Runnable>of(
                            () -> STUDIO.useCases
                                    .bookings()
                                    .cancel(ann.member(), UUID.fromString(first), null, null, ChangeConsent.of(false)),
                            () -> STUDIO.useCases
                                    .bookings()
                                    .cancel(ben.member(), UUID.fromString(second), null, null, ChangeConsent.of(false)),
                            STUDIO.useCases.waitlists()::review,
                            () -> book(ann, yoga, hour))
                    .map(step -> POOL.roundTripsOf(step).size())
                    .toList();
        };

        assertThat(measure.apply(FRIDAY)).isEqualTo(measure.apply(FRIDAY + WEEK));
        assertThat(STUDIO.useCases.bookings().upcoming(cleo.member())).hasSize(2);
    }

    @Test
    void a_longer_waitlist_takes_no_more_to_show() {
        fill(yoga, FRIDAY);
        String path = "/studio/bookings?resource=" + yoga + "&from=" + TestStudio.at(FRIDAY) + "&to="
                + TestStudio.at(FRIDAY + 1);
        assertNoGrowth(STUDIO.operator, path, number -> addWaitingMembers(1));
    }

    @Test
    void a_week_with_more_private_lessons_and_moved_classes_takes_no_more() {
        assertNoGrowth(STUDIO.operator, "/studio/week", number -> {
            book(ann, STUDIO.resource("'capacity': 1"), 30 + number);
            book(ann, STUDIO.resource("'capacity': 2"), 40 + number);
            UUID moved = addClass(50 + number);
            book(ann, moved, 50 + number);
            String hours = "{'hours': {'wed': '%d:00-%d:00'}}".formatted(12 + number, 13 + number);
            STUDIO.operator
                    .client()
                    .send("PATCH", "/api/resources/" + moved, hours)
                    .expect(200);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'scope': 'STUDIO'}", "{'scope': 'TEACHER', 'teacher': 'Kim'}"})
    void a_feed_of_more_classes_and_rooms_takes_no_more(String feed) {
        String url =
                STUDIO.operator.client().post("/api/feeds", feed).expect(201).text("url");
        assertNoGrowth(STUDIO.operator, url.replace("https://studio.example", ""), number -> {
            addFullClass(number);
            book(ann, STUDIO.resource("'capacity': 1"), 30 + number);
            book(ann, STUDIO.resource("'capacity': 1, 'teacher': 'Kim'"), 200 + number);
        });
    }

    @Test
    void no_page_takes_more_with_40_classes_than_with_4() {
        String booking = fill(yoga, FRIDAY);
        IntStream.range(1, 4).forEach(this::addFullClass);
        Map<String, List<String>> few = visitPages(booking);
        IntStream.range(4, 40).forEach(this::addFullClass);
        Map<String, List<String>> many = visitPages(booking);

        assertThat(many.keySet())
                .as("pages that take more")
                .filteredOn(page -> many.get(page).size() > few.get(page).size())
                .isEmpty();
        assertThat(many.get("Owner /studio/week")).hasSizeLessThanOrEqualTo(25);
    }

    @Test
    void a_home_page_with_more_workshops_that_are_full_or_not_open_yet_takes_no_more() {
        assertNoGrowth(ann, "/", number -> {
            UUID soldOut = addClass(FRIDAY + number);
            fill(soldOut, FRIDAY + number);
            edit(soldOut, "'lastDay': '2027-03-05'");
            edit(addClass(FRIDAY + number), "'firstDay': '2027-06-04', 'horizonDays': 30");
        });
        assertThat(ann.page("/")).contains("Waitlist", "Booking opens");
    }

    @Test
    void the_form_of_a_longer_course_takes_no_more() {
        String path = "/resources/" + yoga + "/book?minutes=60&start=" + TestStudio.at(FRIDAY);

        assertNoGrowth(
                ann,
                path,
                number -> edit(
                        yoga,
                        "'course': true, 'firstDay': '2027-03-05', 'lastDay': '"
                                + LocalDate.of(2027, 3, 5).plusWeeks(2L * number) + "'"));
    }

    private static void edit(UUID resource, String fields) {
        STUDIO.operator
                .client()
                .send("PATCH", "/api/resources/" + resource, "{" + fields + "}")
                .expect(200);
    }

    @Test
    void day_takes_the_same_with_ten_times_the_classes_requests_and_walk_ins() {
        Runnable visit = () -> assertThat(STUDIO.operator.page("/studio/day"))
                .contains("Weekly: 3 dates", "earlier booking", "1 no-show");
        addBusyClass(1);
        int few = POOL.roundTripsOf(visit).size();
        IntStream.rangeClosed(2, 10).forEach(this::addBusyClass);

        assertThat(POOL.roundTripsOf(visit)).hasSize(few).hasSizeLessThanOrEqualTo(40);
    }

    /** Adds a running class with a walk-in, and a weekly request, a moved one, and one that the desk made for a newcomer. */
    private void addBusyClass(int number) {
        Client owner = STUDIO.operator.client();
        UUID id = STUDIO.resource(
                "'capacity': 2, 'lengths': [60], 'approval': 'manual', 'hours': {'mon': '10:00-14:00'}");
        BiFunction<Integer, String, String> forGuest = (hour, how) -> TestStudio.request(id, hour, hour + 1)
                .replace(
                        "}",
                        ", 'memberId': '"
                                + STUDIO.member("Guest " + number).member().id() + "', " + how + "}");
        String absent = owner.post("/api/bookings", forGuest.apply(10, "'override': true"))
                .expect(201)
                .text("id");
        owner.send("PUT", "/api/bookings/" + absent + "/attendance", "{'attendance': 'NO_SHOW'}")
                .expect(200);
        Stream.of(10, 10)
                .forEach(hour -> owner.post("/api/bookings", forGuest.apply(hour, "'override': true"))
                        .expect(201));
        owner.post("/api/series", forGuest.apply(11, "'memberAsked': true, 'weeks': 3"))
                .expect(201);
        String moved = owner.post("/api/bookings", forGuest.apply(12, "'override': true"))
                .expect(201)
                .text("id");
        owner.post(
                        "/api/bookings/" + moved + "/reschedule",
                        TestStudio.times(13, 14).replace("}", ", 'memberAsked': true}"))
                .expect(200);
        String newcomer = forGuest.apply(12, "'memberAsked': true");
        STUDIO.db.execute("update member set email_confirmed = false where strpos(?, id::text) > 0", newcomer);
        owner.post("/api/bookings", newcomer).expect(201);
    }

    @Test
    void waiting_for_more_classes_with_a_used_up_pass_takes_no_more() {
        book(cleo, yoga, FRIDAY);
        String setVisits = "update member_pass set visits = ? where member_id = ?";
        assertNoGrowth(cleo, "/bookings", number -> {
            STUDIO.db.execute(setVisits, 2, cleo.member().id());
            addFullClass(number);
            STUDIO.db.execute(setVisits, 1, cleo.member().id());
        });
    }

    @Test
    void a_call_list_about_more_classes_takes_no_more() {
        assertNoGrowth(STUDIO.operator, "/studio/day", number -> {
            String booking = book(ann, addClass(12 + number), 12 + number);
            STUDIO.db.execute("""
                    insert into member_call (resource_id, member_id, booking_id, topic, starts_at, ends_at, failed)
                    select resource_id, member_id, id, unnest(array['TEACHER', 'NOT_MOVED']), starts_at, ends_at, true
                    from booking where id = ?::uuid""", booking);
        });
    }

    @Test
    void a_call_list_about_more_unannounced_changes_takes_no_more() {
        assertNoGrowth(STUDIO.operator, "/studio/day", number -> {
            String booking = book(ann, addClass(12 + number), 12 + number);
            // Ann was told that the class is off, but it is on again.
            STUDIO.db.execute("""
                    insert into booking_notice (booking_id, starts_at, ends_at, status_fixed_at, called_off)
                    select id, starts_at, ends_at, status_fixed_at, true from booking where id = ?::uuid""", booking);
        });
    }

    @Test
    void a_list_of_more_classes_that_no_longer_meet_takes_no_more() {
        String path = "/studio/bookings?from=" + TestStudio.at(0) + "&to=" + TestStudio.at(WEEK);
        assertNoGrowth(STUDIO.operator, path, number -> {
            UUID resource = addClass(12 + number);
            book(ann, resource, 12 + number);
            STUDIO.db.execute(
                    "update resource set hours = (select hours from resource where id = ?) where id = ?",
                    yoga,
                    resource);
        });
    }

    @Test
    void a_cancelled_class_whose_teacher_has_more_classes_takes_no_more() {
        STUDIO.operator
                .client()
                .send(
                        "PATCH",
                        "/api/resources/" + yoga,
                        "{'closures': [{'from': '2027-03-05T00:00', 'to': '2027-03-05T01:00'}]}")
                .expect(200);
        String path = "/studio/bookings?resource=" + yoga + "&from=" + TestStudio.at(FRIDAY) + "&to="
                + TestStudio.at(FRIDAY + 1);

        assertNoGrowth(STUDIO.operator, path, number -> book(ann, addClass(FRIDAY + number), FRIDAY + number));
    }

    private static void assertNoGrowth(Person reader, String path, IntConsumer addClass) {
        Runnable visit = () -> assertThat(reader.client().get(path).status()).isEqualTo(200);
        addClass.accept(1);
        int withOne = POOL.roundTripsOf(visit).size();
        IntStream.rangeClosed(2, 4).forEach(addClass);
        assertAtMost(withOne, visit);
    }

    /** Counts each kind of change to a session of yoga, and the review. */
    private Map<String, Integer> changeBookings(int hour) {
        Map<String, Integer> trips = new TreeMap<>();
        BiConsumer<String, Runnable> count =
                (name, step) -> trips.put(name, POOL.roundTripsOf(step).size());
        String first = "/api/bookings/" + book(ann, yoga, hour);
        String second = "/api/bookings/" + book(ben, yoga, hour);
        Client owner = STUDIO.operator.client();
        String times = TestStudio.times(hour, hour + 1);
        String resource = "/api/resources/" + yoga;
        count.accept(
                "join",
                () -> cleo.client()
                        .post("/api/waitlist", TestStudio.request(yoga, hour, hour + 1))
                        .expect(201));
        count.accept("review", STUDIO.useCases.waitlists()::review);
        count.accept("approve", () -> owner.post(first + "/approve", "").expect(200));
        count.accept("accept", () -> ann.client().post(first + "/accept", "").expect(200));
        count.accept(
                "substitute",
                () -> owner.send("PUT", resource + "/substitute", times.replace("}", ", 'teacher': 'Lee'}"))
                        .expect(204));
        count.accept("cancel", () -> ann.client().post(first + "/cancel", "").expect(200));
        count.accept(
                "move",
                () -> ben.client()
                        .post(second + "/reschedule", TestStudio.times(hour + WEEK, hour + WEEK + 1))
                        .expect(200));
        count.accept(
                "cancel class",
                () -> owner.post(resource + "/cancel", times.replace("}", ", 'reason': 'Ill'}"))
                        .expect(200));
        return trips;
    }

    /** Adds members without a pass to every waitlist. */
    private static void addWaitingMembers(int count) {
        for (int i = 0; i < count; i++) {
            STUDIO.db.execute("""
                    insert into waitlist_entry (id, resource_id, member_id, starts_at, ends_at)
                    select gen_random_uuid(), resource_id, ?, starts_at, ends_at from waitlist_entry
                    group by resource_id, starts_at, ends_at""", STUDIO.member("Waiting").member().id());
        }
    }

    private Map<String, List<String>> visitPages(String booking) {
        Map<String, List<String>> trips = new TreeMap<>();
        BiConsumer<Person, String> visit = (person, path) -> trips.put(
                person.member().name() + " " + path,
                POOL.roundTripsOf(() ->
                        assertThat(person.client().get(path).status()).as(path).isEqualTo(200)));
        Stream.of(
                        "/",
                        "/timetable",
                        "/bookings",
                        "/bookings/" + booking,
                        "/account",
                        "/calendars",
                        "/resources/" + yoga,
                        "/resources/" + yoga + "/book?minutes=60&start=" + TestStudio.at(FRIDAY + WEEK),
                        "/api/timetable",
                        "/api/bookings")
                .forEach(path -> visit.accept(ann, path));
        visit.accept(cleo, "/bookings");
        Stream.of(
                        "day",
                        "week",
                        "month",
                        "bookings?from=" + TestStudio.at(0) + "&to=" + TestStudio.at(WEEK),
                        "bookings/export",
                        "passes",
                        "calendars",
                        "members",
                        "members/" + ann.member().id(),
                        "members/" + cleo.member().id(),
                        "resources",
                        "resources/" + yoga,
                        "staff")
                .forEach(path -> visit.accept(STUDIO.operator, "/studio/" + path));
        return trips;
    }

    /** Half of the classes meet within a day, and the others too late to be among the next few days' free times. */
    private void addFullClass(int number) {
        int hour = (number % 2 == 0 ? 12 : FRIDAY + 1) + number / 2;
        fill(addClass(hour), hour);
    }

    private static UUID addClass(int hour) {
        return STUDIO.resource("""
                'name': 'Class %d', 'capacity': 2, 'lengths': [60], 'teacher': 'Kim', 'room': 'A', 'requiresPass': true,
                'hours': {'%s': '%02d:00-%02d:00'}""".formatted(hour, OpeningHours.DAYS.get(hour / 24), hour % 24, hour % 24 + 1));
    }

    /** Books Ann and Ben, puts Cleo on the waitlist, and returns Ann's booking. */
    private String fill(UUID resource, int hour) {
        String id = book(ann, resource, hour);
        book(ben, resource, hour);
        cleo.client()
                .post("/api/waitlist", TestStudio.request(resource, hour, hour + 1))
                .expect(201);
        return id;
    }

    private static String book(Person person, UUID resource, int hour) {
        return person.book(resource, hour, hour + 1).expect(201).text("id");
    }

    private static Person memberWithPass(String name) {
        Person person = STUDIO.member(name);
        STUDIO.operator
                .client()
                .post("/api/members/" + person.member().id() + "/passes", "{'visits': 99}")
                .expect(201);
        return person;
    }

    private static void assertAtMost(int limit, Runnable request) {
        assertThat(POOL.roundTripsOf(request)).hasSizeLessThanOrEqualTo(limit);
    }
}
