package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.domain.studio.member.Token;
import dev.bookpost.persistence.studio.Database;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.events.FeedCopy;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;

/**
 * Races two processes in waves of eight requests, and checks the database after each wave. The classes meet in a night in which
 * Berlin's clocks change. The seed fixes the random choices, but not who wins. A member's session token is her id.
 */
public final class RushRace {
    private static final int WAVE = 8;

    /** A retry hides a duplicate id from the client. This counts the inserts of keyed bookings, even those that are rolled back. */
    private static final String COUNT_KEYED_INSERTS = """
            create sequence keyed_inserts;
            create function count_insert() returns trigger language plpgsql
                as 'begin perform nextval(''keyed_inserts''); return new; end';
            create trigger count_insert before insert on booking
                for each row when (new.note = 'keyed') execute function count_insert()""";

    /** Fails a cancellation that holds neither the wide lock nor the lock on its first hour. The keys are those of {@code ScheduleLocks}. */
    private static final String CHECK_CANCELLATIONS = """
            create function check_locks() returns trigger language plpgsql as $$ begin
                assert exists (
                    select from pg_locks where pid = pg_backend_pid() and locktype = 'advisory' and mode = 'ExclusiveLock'
                      and (classid::int8, objid::int8) in ((x'62700001'::int8, 0), (x'62700002'::int8, extract(epoch from new.starts_at)::int8 / 3600))
                ), 'cancelled without a lock on its hour';
                return new;
            end $$;
            create trigger check_locks before update of status on booking
                for each row when (new.status = 'CANCELLED' and old.status <> 'CANCELLED') execute function check_locks()""";

    /** A resource whose sessions start this many minutes after each full hour. */
    private record Course(String id, int minute) {}

    private record Request(String kind, String sender, String method, String path, String body) {}

    private final List<ServiceProcess> processes;
    private final DSLContext db;
    private final RaceAudit audit;
    private final Random random;
    private final String owner;
    private final Map<String, Integer> succeeded = new ConcurrentHashMap<>();
    private Instant clockChange;
    private List<Course> courses = List.of();
    private List<String> members = List.of();

    private RushRace(List<ServiceProcess> processes, HikariDataSource pool, long seed) {
        this.processes = processes;
        db = DSL.using(pool, SQLDialect.POSTGRES);
        audit = new RaceAudit(db, new Database(pool, null).transactions(() -> {}));
        random = new Random(seed);
        owner = addMember();
        db.execute("update member set role = 'OPERATOR' where id = ?::uuid", owner);
        db.execute(COUNT_KEYED_INSERTS);
        clockChange = now().plus(Duration.ofDays(3));
    }

    /** {@code -Drace.seed} chooses the seed, and {@code -Drace.baseline} another release's class path for the second process. */
    public static void run(String databaseUrl, String directUrl) throws IOException, InterruptedException {
        String classPath = System.getProperty("java.class.path");
        String secondClassPath = System.getProperty("race.baseline", classPath);
        try (Inbox inbox = new Inbox();
                ServiceProcess first = new ServiceProcess(classPath, databaseUrl, inbox);
                ServiceProcess second = new ServiceProcess(secondClassPath, databaseUrl, inbox);
                HikariDataSource pool = TestDatabase.pool(directUrl)) {
            new RushRace(List.of(first, second), pool, Long.getLong("race.seed", 1)).race();
        }
    }

    private void race() throws InterruptedException {
        db.execute(CHECK_CANCELLATIONS);
        FeedCopy copy = new FeedCopy(processes.getFirst().as(owner));
        for (int round = 0; round < 6; round++) {
            openNextNight();
            for (int hour = 0; hour < 6; hour += 2) {
                int contested = hour;
                wave(i -> booking(members.get(i), pick(courses), contested));
            }
            for (int step = 0; step < 10; step++) {
                wave(i -> anyRequest());
            }
            raceForOneKey();
            raceInEightTabs();
            raceAgainstWaitlist(round % 2 == 0);
            cancelAgainstMove();
            cancelAgainstNextHour();
            cancelAgainstOtherWaitlist();
            // No job may change a booking while the copy is compared. The lock waits for a promotion that has begun.
            db.execute("select 1 from resource order by id for no key update; delete from waitlist_entry");
            Eventually.until(() ->
                    column("select id from booking where status = 'PENDING'").isEmpty());
            assertThat(audit.violations()).isEmpty();
            copy.assertExact(now(), "after round " + round);
        }
        System.out.println("Requests that succeeded: " + succeeded);
        System.out.println("Overlaps with a booking that was called off: " + audit.allowedPairs());
        assertThat(succeeded)
                .containsKeys("book", "move", "cancel", "wait", "series", "substitute", "edit", "cancel class");
        assertThat(column("select id from booking where failure = 'HOLD_EXPIRED'"))
                .isNotEmpty();
    }

    private void openNextNight() {
        clockChange = ZoneId.of("Europe/Berlin")
                .getRules()
                .nextTransition(clockChange)
                .getInstant();
        members = Stream.generate(this::addMember).limit(12).toList();
        // Earlier rounds' classes meet every week, and would keep the teachers and the room busy.
        courses.forEach(course -> send(edit(course, "'archived': true"), 0).expect(200));
        courses = List.of(
                addCourse(0, "'capacity': 2, 'teacher': 'Kim'"),
                addCourse(30, "'capacity': 2, 'teacher': 'Kim'"),
                addCourse(0, "'capacity': 2, 'teacher': 'Lee'"),
                addCourse(30, "'capacity': 2, 'teacher': 'Lee', 'room': 'A'"),
                addCourse(0, "'capacity': 2, 'room': 'A', 'approval': 'manual', 'holdTime': 'PT1S'"),
                addCourse(30, "'capacity': 1, 'teacher': 'Guest'"));
    }

    private Request anyRequest() {
        Course course = pick(courses);
        String member = pick(members);
        int hour = random.nextInt(6);
        String time = time(course, hour);
        return switch (random.nextInt(12)) {
            case 0, 1 -> change("move", course, "reschedule", time);
            case 2 -> change("cancel", course, "cancel", "");
            case 3, 4 -> new Request("wait", member, "POST", "/api/waitlist", wish(course, hour - hour % 2));
            case 5 -> new Request("series", member, "POST", "/api/series", wish(course, hour) + ", 'weeks': 2");
            case 6, 7 -> staffRequest(pick(courses.subList(0, 4)), hour);
            default -> booking(member, course, hour);
        };
    }

    private Request staffRequest(Course course, int hour) {
        String path = "/api/resources/" + course.id();
        String time = time(course, hour);
        return switch (random.nextInt(5)) {
            case 0 -> edit(course, "'capacity': 3");
            case 1 -> edit(course, hours(course.minute(), 2 + 4 * random.nextInt(2)));
            case 2 -> new Request("cancel class", owner, "POST", path + "/cancel", time + ", 'reason': 'Ill'");
            default -> new Request("substitute", owner, "PUT", path + "/substitute", time + ", 'teacher': 'Guest'");
        };
    }

    /** Changes one of the course's bookings, or makes the first one. */
    private Request change(String kind, Course course, String action, String body) {
        int choice = random.nextInt(members.size());
        List<String> ids = column(
                "select id from booking where resource_id = ?::uuid and status = 'CONFIRMED' order by starts_at, unit",
                course.id());
        return ids.isEmpty()
                ? booking(members.get(choice), course, 1)
                : new Request(
                        kind, owner, "POST", "/api/bookings/" + ids.get(choice % ids.size()) + "/" + action, body);
    }

    /**
     * Sends four bodies with one key to both processes. Their classes, hours and members differ, so only the key's lock orders them.
     */
    private void raceForOneKey() throws InterruptedException {
        List<String> bodies = IntStream.range(0, WAVE / 2)
                .mapToObj(i -> "{%s, 'memberId': '%s', 'note': 'keyed'}"
                        .formatted(wish(addCourse(0, "'room': 'B'"), i), addMember()))
                .toList();
        List<Answer> answers =
                Eventually.atOnce(WAVE, i -> bookWithKey(i % 2, clockChange.toString(), bodies.get(i / 2)));
        assertThat(answers)
                .filteredOn(answer -> answer.status() != 201)
                .extracting(Answer::problem)
                .hasSize(WAVE - 2)
                .containsOnly("idempotency-conflict");
        assertThat(column("select last_value from keyed_inserts"))
                .as("inserts of keyed bookings")
                .isEqualTo(column("select count(*) from booking where note = 'keyed'"));
    }

    /** The two classes share no teacher or room, so only the member's own lock orders her requests. */
    private void raceInEightTabs() throws InterruptedException {
        String member = addMember();
        List<String> bodies = Stream.of(0, 30)
                .map(minute -> "{%s, 'memberId': '%s', 'allowOverlap': false}"
                        .formatted(wish(addCourse(minute, "'capacity': 9"), 2), member))
                .toList();
        IntFunction<Answer> tab = i -> bookWithKey(i % 2, member + i, bodies.get(i / 2 % 2));
        List<Answer> answers = Eventually.atOnce(WAVE, tab);
        assertThat(answers)
                .filteredOn(answer -> answer.status() != 201)
                .extracting(Answer::problem)
                .hasSize(WAVE - 1)
                .containsOnly("already-booked");

        int winner = answers.stream().map(Answer::status).toList().indexOf(201);
        String id = answers.get(winner).text("id");
        assertThat(tab.apply(winner).expect(201).text("id")).isEqualTo(id);
        assertThat(column("select id from booking where member_id = ?::uuid", member))
                .containsExactly(id);
        assertThat(processes
                        .getFirst()
                        .as(member)
                        .get("/api/members/" + member + "/passes")
                        .json()
                        .findValuesAsText("remaining"))
                .containsExactly("2");
    }

    private Answer bookWithKey(int process, String key, String body) {
        return Client.send(processes
                .get(process)
                .as(owner)
                .request("/api/bookings")
                .header("Idempotency-Key", key)
                .POST(BodyPublishers.ofString(body.replace('\'', '"'))));
    }

    /** Others want the seat or its teacher, either as it is freed, or after the waiting member was skipped for lack of a pass. */
    private void raceAgainstWaitlist(boolean wasSkipped) throws InterruptedException {
        List<Course> rivals = List.of(addCourse(0, "'teacher': 'Pat'"), addCourse(30, "'teacher': 'Pat'"));
        String waiting = addMember();
        send(booking(addMember(), rivals.getFirst(), 2), 0).expect(201);
        send(new Request("wait", waiting, "POST", "/api/waitlist", wish(rivals.getFirst(), 2)), 1)
                .expect(201);
        Request cancel = change("cancel", rivals.getFirst(), "cancel", "");
        if (wasSkipped) {
            db.execute("update member_pass set revoked = true where id = ?::uuid", waiting);
            send(cancel, 0).expect(200);
            db.execute("update member_pass set revoked = false where id = ?::uuid", waiting);
        }
        List<Answer> answers = wave(i -> i == 0 ? cancel : booking(addMember(), rivals.get(i / 2 % 2), 2));
        assertThat(answers)
                .as("nobody overtakes the waitlist")
                .extracting(Answer::status)
                .doesNotContain(201);
        Eventually.until(() -> !column("select id from booking where member_id = ?::uuid", waiting)
                .isEmpty());
    }

    /** The cancellation reads the old time while the move is stopped. Others then want both times. */
    private void cancelAgainstMove() throws InterruptedException {
        String teacher = newTeacher();
        List<Course> rivals = List.of(addCourse(0, teacher), addCourse(30, teacher));
        Course course = rivals.getFirst();
        String member = addMember();
        String waiting = addMember();
        send(booking(member, course, 0), 0).expect(201);
        send(new Request("wait", waiting, "POST", "/api/waitlist", wish(course, 0)), 1)
                .expect(201);
        Request move = change("move", course, "reschedule", time(course, 2));
        Request cancel = change("cancel", course, "cancel", "");

        List<CompletableFuture<Answer>> answers = db.transactionResult(transaction -> {
            transaction.dsl().fetch("select 1 from member where id = ?::uuid for update", member);
            CompletableFuture<Answer> moved = sendLater(move, 1);
            String first = awaitBlockedBy(transaction.dsl());
            CompletableFuture<Answer> cancelled = sendLater(cancel, 0);
            Eventually.until(() -> !blockedBy(first).isEmpty());
            return List.of(moved, cancelled);
        });
        wave(i -> booking(addMember(), rivals.get(i / 2 % 2), i < 4 ? 0 : 2));

        assertThat(answers).extracting(answer -> answer.join().status()).containsExactly(200, 200);
        assertBooked(waiting);
    }

    /**
     * Someone waits for two hours, of which a cancellation frees the first. Meanwhile, a booking of the same teacher in the second hour
     * has passed its checks, and is stopped at its insert.
     */
    private void cancelAgainstNextHour() {
        String teacher = newTeacher();
        Course course = addCourse(0, teacher);
        Course rival = addCourse(0, teacher);
        send(edit(course, "'lengths': [50, 110]"), 0).expect(200);
        send(booking(addMember(), course, 0), 0).expect(201);
        Instant start = clockChange.minus(Duration.ofHours(4));
        String twoHours = "'resourceId': '%s', 'start': '%s', 'end': '%s'"
                .formatted(course.id(), start, start.plus(Duration.ofMinutes(110)));
        send(new Request("wait", addMember(), "POST", "/api/waitlist", twoHours), 1)
                .expect(201);
        Request cancel = change("cancel", course, "cancel", "");
        String newcomer = addMember();

        List<CompletableFuture<Answer>> answers = db.transactionResult(transaction -> {
            transaction.dsl().fetch("select 1 from member_pass where id = ?::uuid for update", newcomer);
            CompletableFuture<Answer> booked = sendLater(booking(newcomer, rival, 1), 1);
            String first = awaitBlockedBy(transaction.dsl());
            CompletableFuture<Answer> cancelled = sendLater(cancel, 0);
            Eventually.until(() -> cancelled.isDone() || !blockedBy(first).isEmpty());
            return List.of(booked, cancelled);
        });

        assertThat(answers).extracting(answer -> answer.join().status()).containsExactly(201, 200);
        assertThat(audit.violations()).as("used twice in the next hour").isEmpty();
    }

    /** Someone was skipped for lack of a pass, and another resource took the teacher. She has a pass when it gives him back. */
    private void cancelAgainstOtherWaitlist() throws InterruptedException {
        String teacher = newTeacher();
        List<Course> rivals = List.of(addCourse(0, teacher), addCourse(30, teacher));
        String waiting = addMember();
        send(booking(addMember(), rivals.getFirst(), 2), 0).expect(201);
        send(new Request("wait", waiting, "POST", "/api/waitlist", wish(rivals.getFirst(), 2)), 1)
                .expect(201);
        db.execute("update member_pass set revoked = true where id = ?::uuid", waiting);
        send(change("cancel", rivals.getFirst(), "cancel", ""), 0).expect(200);
        send(booking(addMember(), rivals.getLast(), 2), 1).expect(201);
        db.execute("update member_pass set revoked = false where id = ?::uuid", waiting);
        Request cancel = change("cancel", rivals.getLast(), "cancel", "");

        List<Answer> answers = wave(i -> i == 0 ? cancel : booking(addMember(), rivals.get(i / 2 % 2), 2));

        assertThat(answers)
                .as("nobody overtakes the waitlist")
                .extracting(Answer::status)
                .doesNotContain(201);
        assertBooked(waiting);
        assertThat(column(
                        "select distinct xmin::text from booking where member_id = ?::uuid or resource_id = ?::uuid",
                        waiting,
                        rivals.getLast().id()))
                .as("promoted in the transaction of the cancellation, and not by a review")
                .hasSize(1);
    }

    private void assertBooked(String member) {
        assertThat(column("select status from booking where member_id = ?::uuid", member))
                .as("promoted")
                .containsExactly("CONFIRMED");
    }

    private static String newTeacher() {
        return "'teacher': '" + UUID.randomUUID() + "'";
    }

    private CompletableFuture<Answer> sendLater(Request request, int process) {
        return CompletableFuture.supplyAsync(
                () -> send(request, process), task -> Thread.ofPlatform().start(task));
    }

    /** Returns the backends that wait for a lock of this one. A scheduled job that waits for another one is not among them. */
    private List<String> blockedBy(String pid) {
        return column("select pid from pg_stat_activity where ?::int = any(pg_blocking_pids(pid))", pid);
    }

    /** Returns the backend that has come to wait for this transaction. */
    private String awaitBlockedBy(DSLContext transaction) {
        String pid = transaction.fetchSingle("select pg_backend_pid()").get(0, String.class);
        Eventually.until(() -> !blockedBy(pid).isEmpty());
        return blockedBy(pid).getFirst();
    }

    private List<Answer> wave(IntFunction<Request> next) throws InterruptedException {
        List<Request> requests = IntStream.range(0, WAVE).mapToObj(next).toList();
        List<Answer> answers = Eventually.atOnce(WAVE, i -> send(requests.get(i), i % 2));
        assertThat(answers)
                .allSatisfy(answer -> assertThat(answer.status())
                        .as("%s %s", answer.response(), answer.json())
                        .isIn(200, 201, 204, 409));
        assertThat(audit.violations(editedTwice(requests)))
                .as("used twice after %s", requests)
                .isEmpty();
        return answers;
    }

    private static Set<UUID> editedTwice(List<Request> requests) {
        Set<UUID> edited = new HashSet<>();
        return requests.stream()
                .filter(request -> request.kind().equals("edit"))
                .map(request -> UUID.fromString(request.path().replace("/api/resources/", "")))
                .filter(id -> !edited.add(id))
                .collect(Collectors.toSet());
    }

    private Answer send(Request request, int process) {
        Answer answer = processes
                .get(process)
                .as(request.sender())
                .send(request.method(), request.path(), "{" + request.body() + "}");
        if (answer.status() < 300) {
            succeeded.merge(request.kind(), 1, Integer::sum);
        }
        return answer;
    }

    private Request booking(String member, Course course, int hour) {
        return new Request("book", member, "POST", "/api/bookings", wish(course, hour));
    }

    private Request edit(Course course, String fields) {
        return new Request("edit", owner, "PATCH", "/api/resources/" + course.id(), fields);
    }

    private String wish(Course course, int hour) {
        return "'resourceId': '" + course.id() + "', " + time(course, hour);
    }

    /** The hours 0 to 5 span midnight in Berlin and in UTC, and the clocks change at the start of hour 4. */
    private String time(Course course, int hour) {
        Instant start = clockChange.plus(Duration.ofHours(hour - 4L).plusMinutes(course.minute()));
        return "'start': '%s', 'end': '%s'".formatted(start, start.plus(Duration.ofMinutes(50)));
    }

    private Course addCourse(int minute, String fields) {
        String body = """
                'name': '%s', 'timeZone': 'Europe/Berlin', 'lengths': [50], 'everyMinutes': 60, 'breakMinutes': 10,
                'horizonDays': 2000, 'requiresPass': true, %s, %s""".formatted(UUID.randomUUID(), hours(minute, 6), fields);
        return new Course(
                send(new Request("add", owner, "POST", "/api/resources", body), 0)
                        .expect(201)
                        .text("id"),
                minute);
    }

    private static String hours(int minute, int closingHour) {
        return "'hours': {'sat': '21:%02d-%02d:%02d'}".formatted(minute, closingHour, minute);
    }

    private String addMember() {
        UUID id = UUID.randomUUID();
        db.execute(
                "insert into member (id, email, name, locale, time_zone, email_confirmed) values (?, ?, 'Ann', 'en', 'UTC', true)",
                id,
                id + "@mail.example");
        db.execute("""
                insert into member_token (digest, member_id, purpose, about, expires_at)
                values (?, ?, 'SESSION', 'race', now() + interval '1 day')""", Token.digest(id.toString()), id);
        db.execute("insert into member_pass (id, member_id, visits, resource_ids) values (?, ?, 3, '{}')", id, id);
        return id.toString();
    }

    private Instant now() {
        return db.fetchSingle("select now()").get(0, Instant.class);
    }

    private List<String> column(String sql, Object... values) {
        return db.fetch(sql, values).getValues(0, String.class);
    }

    private <T> T pick(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
