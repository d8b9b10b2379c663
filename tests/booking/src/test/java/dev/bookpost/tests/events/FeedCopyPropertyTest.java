package dev.bookpost.tests.events;

import static dev.bookpost.tests.booking.TestStudio.times;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.studio.classmove.ClassMoves;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.member.Member;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.booking.MovableClock;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.jdbc.Tables;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A copy that follows the feed equals a fresh listing, after every kind of change and as time passes. */
@Tag("slow")
class FeedCopyPropertyTest {
    private static final MovableClock CLOCK = new MovableClock();

    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("feed_copy", CLOCK, 1_000, true);

    private static final Client SITE = STUDIO.apiToken(STUDIO.operator, "'role': 'operator'");

    private final UUID group = STUDIO.resource(
            "'capacity': 2, 'lengths': [60], 'teacher': 'Kim', 'requiresPass': true, 'freeCancelHours': 12, "
                    + hours(12));
    private final UUID room = STUDIO.resource("'capacity': 2, 'approval': 'manual', 'holdTime': 'PT2H'");
    private final List<UUID> members = new ArrayList<>(
            Stream.generate(FeedCopyPropertyTest::newMember).limit(4).toList());
    private final FeedCopy copy = new FeedCopy(SITE);
    private final Random random = new Random();
    private int classHour = 12;

    @AfterEach
    void reset() {
        Tables.empty(STUDIO.db, "resource", "email_outbox");
        STUDIO.db.execute("update studio set closures = '[]'");
        CLOCK.now = TestStudio.NOW;
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void the_copy_is_exact_in_short_runs(int seed) {
        run(seed, 80);
    }

    @Tag("full")
    @Tag("studio")
    @ParameterizedTest
    @MethodSource("dev.bookpost.tests.pass.VisitsPropertyTest#manySeeds")
    void the_copy_is_exact_in_long_runs(int seed) {
        run(seed, 150);
    }

    @Test
    void it_follows_waitlists_holds_attendance_closures_and_deleted_accounts() {
        String first = book(group, 12, 13, 0).expect(201).text("id");
        String second = book(group, 12, 13, 1).expect(201).text("id");
        String held = book(room, 40, 41, 0).expect(201).text("id");
        change("POST", "/api/waitlist", wish(group, 12, 13, 2)).expect(201);
        change("POST", "/api/bookings/" + first + "/cancel", "{'reason': 'Ill'}")
                .expect(200);
        change("PATCH", "/api/studio", "{" + closure(12) + "}").expect(200);
        change("PATCH", "/api/studio", "{'closures': []}").expect(200);
        change("PATCH", "/api/resources/" + group, "{'locations': {'en': 'Annex'}}")
                .expect(200);
        passHours(2);
        change("PUT", "/api/bookings/" + second + "/attendance", "{'attendance': 'NO_SHOW'}")
                .expect(200);
        change("DELETE", "/api/members/" + members.getFirst(), "").expect(204);
        change("POST", "/api/bookings/" + first + "/reschedule", with(times(36, 37), "'memberAsked': true"))
                .expect(409);

        assertThat(SITE.get("/api/bookings/" + held).text("failure")).isEqualTo("HOLD_EXPIRED");
        assertThat(SITE.get("/api/bookings?memberId=" + members.get(2)).json().path("items"))
                .hasSize(1);
    }

    @Test
    void it_follows_a_booking_that_changes_its_unit_to_make_room() {
        book(room, 30, 31, 0).expect(201);
        String gone = book(room, 32, 33, 1).expect(201).text("id");
        Answer late = book(room, 32, 33, 2).expect(201);
        change("POST", "/api/bookings/" + gone + "/cancel", "").expect(200);
        String unit = "select unit from booking where id = '" + late.text("id") + "'";
        List<String> before = STUDIO.column(unit);

        book(room, 30, 33, 3).expect(201);

        assertThat(STUDIO.column(unit)).isNotEqualTo(before);
    }

    @Test
    void it_follows_a_substitute_who_moves_with_a_class() {
        book(group, 36, 37, 0).expect(201);
        change("PUT", "/api/resources/" + group + "/substitute", with(times(36, 37), "'teacher': 'Lee'"))
                .expect(204);
        change("PATCH", "/api/resources/" + group, "{'hours': {'tue': '12:00-13:00, 18:00-19:00'}}")
                .expect(200);
        String evening = book(group, 42, 43, 1).expect(201).text("id");
        change("PATCH", "/api/resources/" + group, "{'hours': {'tue': '18:00-19:00'}}")
                .expect(200);
        assertThat(SITE.get("/api/bookings/" + evening).text("teacher")).isEqualTo("Kim");

        moveClass();

        assertThat(SITE.get("/api/bookings/" + evening).text("teacher")).isEqualTo("Lee");
    }

    private void run(int seed, int steps) {
        random.setSeed(seed);
        for (int step = 0; step < steps; step++) {
            switch (random.nextInt(10)) {
                case 0 -> passHours(1 + random.nextInt(8));
                case 1, 2 -> changeStudio();
                case 3, 4, 5 -> changeBooking();
                default -> addBooking();
            }
        }
        assertThat(STUDIO.column("select id from booking")).isNotEmpty();
    }

    private void addBooking() {
        int hour = nearSession();
        String wish = wish(random.nextInt(3) == 0 ? room : group, hour, hour + 1, random.nextInt(members.size()));
        if (random.nextInt(8) == 0) {
            change("POST", "/api/series", with(wish, "'weeks': 2"));
        } else if (change("POST", "/api/bookings", with(wish, "'note': 'Mine'")).status() == 409) {
            change("POST", "/api/waitlist", wish);
        }
    }

    private void changeBooking() {
        List<String> ids = STUDIO.column(
                "select booking_id from studio_event join booking on booking.id = booking_id where type = 'BOOKING_CREATED' order by seq desc limit 8");
        if (ids.isEmpty()) {
            return;
        }
        String path = "/api/bookings/" + pick(ids) + "/";
        String asked = "'memberAsked': " + random.nextBoolean();
        int hour = nearSession();
        switch (random.nextInt(4)) {
            case 0 ->
                change(
                        "POST",
                        path + pick(List.of("cancel", "cancel", "cancel-following")),
                        "{'reason': 'Ill', " + asked + "}");
            case 1 -> change("POST", path + "reschedule", with(times(hour, hour + 1), asked));
            case 2 -> change("PUT", path + "attendance", "{'attendance': 'NO_SHOW'}");
            default -> change("POST", path + pick(List.of("approve", "reject", "accept", "waive")), "");
        }
    }

    private void changeStudio() {
        String path = "/api/resources/" + group;
        int hour = nearSession();
        switch (random.nextInt(8)) {
            case 0 ->
                change(
                        "PATCH",
                        pick(List.of(path, "/api/studio")),
                        "{" + pick(List.of(closure(hour), "'closures': []")) + "}");
            case 1 ->
                change(
                        "PUT",
                        path + "/substitute",
                        with(times(hour, hour + 1), pick(List.of("'teacher': 'Lee'", "'teacher': ''"))));
            case 2 -> change("POST", path + "/cancel", with(times(hour, hour + 1), "'reason': 'Ill'"));
            case 3 ->
                change(
                        "PATCH",
                        path,
                        pick(List.of("{'freeCancelHours': #}", "{'teacher': 'Kim #'}", "{'room': 'Room #'}"))
                                .replace("#", "" + random.nextInt(30)));
            case 4 -> change("PATCH", "/api/studio", "{'address': {'en': '" + hour + " River Road'}}");
            case 5 -> {
                classHour = 26 - classHour;
                change("PATCH", path, "{" + hours(classHour) + "}");
            }
            case 6 -> moveClass();
            default -> change("DELETE", "/api/members/" + members.set(random.nextInt(members.size()), newMember()), "");
        }
    }

    private void moveClass() {
        ClassMoves moves = STUDIO.useCases.classMoves();
        Member owner = STUDIO.operator.member();
        moves.move(
                owner,
                group,
                moves.list(owner, group).stream()
                        .filter(old -> !old.choices().isEmpty())
                        .collect(Collectors.toMap(
                                ClassMoves.OldTime::from,
                                old -> requireNonNullElse(
                                        old.suggested(), old.choices().getFirst()))));
        copy.assertExact(CLOCK.now, "after moving the class");
    }

    private void passHours(int hours) {
        CLOCK.now = CLOCK.now.plus(Duration.ofHours(hours));
        STUDIO.transactions.run(STUDIO.useCases.approvals()::expireHolds);
        STUDIO.useCases.waitlists().review();
        STUDIO.useCases.resources().returnClosedVisits();
        STUDIO.useCases.announcements().sendDue();
        copy.assertExact(CLOCK.now, "at " + CLOCK.now);
    }

    /** Sends a request, which the rules may refuse, and checks the copy. */
    private Answer change(String method, String path, String body) {
        Answer answer = SITE.send(method, path, body);
        assertThat(answer.status()).as("%s %s", path, answer.json()).isIn(200, 201, 204, 409);
        copy.assertExact(CLOCK.now, "after " + method + " " + path + " " + body);
        return answer;
    }

    private Answer book(UUID resource, int from, int to, int member) {
        return change("POST", "/api/bookings", wish(resource, from, to, member));
    }

    private String wish(UUID resource, int from, int to, int member) {
        return with(
                TestStudio.request(resource, from, to),
                "'memberAsked': true, 'memberId': '" + members.get(member) + "'");
    }

    private static UUID newMember() {
        UUID id = STUDIO.member("Ann").member().id();
        SITE.post("/api/members/" + id + "/passes", "{'visits': 99}").expect(201);
        return id;
    }

    /** Returns the hour of one of the next two sessions. */
    private int nearSession() {
        int passed =
                (int) Duration.between(TestStudio.at(classHour - 24), CLOCK.now).toDays();
        return classHour + 24 * (passed + random.nextInt(2));
    }

    private static String hours(int hour) {
        return OpeningHours.DAYS.stream()
                .map(day -> "'%s': '%d:00-%d:00'".formatted(day, hour, hour + 1))
                .collect(Collectors.joining(", ", "'hours': {", "}"));
    }

    private static String closure(int hour) {
        return "'closures': [{'from': '%1$s', 'to': '%1$s', 'reason': 'Holiday'}]"
                .formatted(LocalDate.ofInstant(TestStudio.at(hour), ZoneOffset.UTC));
    }

    private static String with(String body, String fields) {
        return body.replace("}", ", " + fields + "}");
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
