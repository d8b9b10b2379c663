package dev.bookpost.bench;

import dev.bookpost.domain.studio.apitoken.ApiToken;
import dev.bookpost.domain.studio.hours.OpeningHours;
import dev.bookpost.domain.studio.member.Token;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** A studio whose members all book next week's classes at once, while visitors look at the free seats. */
@NullMarked
final class StudioRush implements AutoCloseable {
    private static final int CLASSES = 40;
    private static final int BOOKINGS_PER_CONNECTION = 2;
    private static final long MILLIS_BETWEEN_READS = 100;

    /** How the members book. A control uses sessions, and its classes have no teachers or rooms. */
    enum Mode {
        SESSIONS,
        TOKEN,
        CONTROL,
        WAITLISTS,
        WAITLISTS_CONTROL,
        MOVES,
        MOVES_CONTROL;

        boolean isControl() {
            return this == CONTROL || this == WAITLISTS_CONTROL || this == MOVES_CONTROL;
        }

        boolean hasMoves() {
            return this == MOVES || this == MOVES_CONTROL;
        }

        /** Whether it is an {@link Opening}. */
        boolean fillsUp() {
            return this == WAITLISTS || this == WAITLISTS_CONTROL || hasMoves();
        }
    }

    record Rate(double perSecond, int unavailable) {}

    record Result(double perSecond, double readSlowdown, int unavailable) {}

    record Session(UUID resourceId, Instant start) {

        Session weeksLater(int weeks) {
            return new Session(resourceId, start.plus(Duration.ofDays(7L * weeks)));
        }

        String times() {
            return "\"start\": \"%s\", \"end\": \"%s\"".formatted(start, start.plus(Duration.ofMinutes(50)));
        }
    }

    private final Installation site;
    private final DelayedLink link;
    private final String databaseUrl;
    private final String token = ApiToken.newSecret();
    private final List<Integer> ports = new ArrayList<>();
    private final List<Session> sessions = new ArrayList<>();
    private final List<UUID> members;
    private final Random random = new Random(1);

    /** Takes over the installation. With a distance of zero, the service connects to the database directly. */
    StudioRush(Installation site, Duration distance, int memberCount) throws IOException {
        this.site = site;
        String url = site.pool.getJdbcUrl();
        int port = URI.create(url.substring("jdbc:".length())).getPort();
        link = new DelayedLink(port, distance);
        databaseUrl = distance.isZero() ? url : url.replace(":" + port + "/", ":" + link.port() + "/");
        site.addMembers(memberCount + Opening.BYSTANDERS);
        members = site.sql
                .fetch("select md5('member' || i)::uuid from generate_series(1, ?) i", memberCount)
                .getValues(0, UUID.class);
        site.sql.execute(
                "insert into member_pass (id, member_id, visits, resource_ids) select id, id, 10, '{}' from member");
        site.sql.execute("""
                insert into api_token (id, digest, member_id, name, role, created_at)
                values (gen_random_uuid(), ?, md5('member0')::uuid, 'Site', 'FRONT_DESK', now())""", (Object) Token.digest(token));
        IntStream.range(0, CLASSES).forEach(this::addClass);
    }

    /** Five days have four start times each, and two classes meet at every one. */
    private void addClass(int number) {
        LocalDate day =
                site.sql.fetchSingle("select current_date + ?", 3 + number / 8).get(0, LocalDate.class);
        int hour = 17 + number % 8 / 2;
        String hours = "{\"%s\": \"%d:00-%d:50\"}"
                .formatted(OpeningHours.DAYS.get(day.getDayOfWeek().getValue() - 1), hour, hour);
        UUID id = site.addResource(12);
        site.sql.execute(
                "update resource set hours = ?::jsonb, break_minutes = 10, requires_pass = true where id = ?",
                hours,
                id);
        sessions.add(new Session(id, day.atTime(hour, 0).toInstant(ZoneOffset.UTC)));
    }

    /** Starts one more process, and sends it these kinds of requests in turn for at least this long. */
    void addProcess(long warmUpMillis, List<Mode> modes) throws IOException, ExecutionException, InterruptedException {
        ports.add(site.serveAt(databaseUrl));
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(warmUpMillis);

        for (int i = 0; System.nanoTime() - end < 0; i++) {
            Mode mode = modes.get(i % modes.size());
            reset(mode);
            Load reads = new Load(List.of(ports.getLast()), 1, 20, 0, (http, connection) -> read(http));
            book(mode, List.of(ports.getLast()));
            reads.await(200, 503);
            awaitEmails();
        }
    }

    Result measure(Mode mode) throws ExecutionException, InterruptedException {
        reset(mode);
        List<Double> idle = millis(readUntil(count -> count == 10), 200);
        FutureTask<Rate> rush = new FutureTask<>(() -> book(mode, ports));
        Thread.ofPlatform().daemon().start(rush);
        List<Load> reads = readUntil(count -> rush.isDone());
        Rate rate = rush.get();
        awaitEmails();
        List<Double> refused = millis(reads, 503);
        List<Double> busy =
                Stream.concat(millis(reads, 200).stream(), refused.stream()).toList();
        return new Result(
                rate.perSecond(), BenchRun.median(busy) / BenchRun.median(idle), rate.unavailable() + refused.size());
    }

    private void reset(Mode mode) {
        site.sql.execute("analyze");
        site.sql.execute("delete from email_outbox");
        site.sql.execute("delete from waitlist_entry; delete from booking");
        site.sql.execute("update resource set capacity = ?", mode.fillsUp() ? Opening.SEATS : 12);
        site.sql.execute(
                mode.isControl()
                        ? "update resource set teacher = '', room = ''"
                        : "update resource set teacher = 'Teacher ' || position % 10, room = 'Room ' || position % 4");
        if (mode.hasMoves()) {
            Opening.addBystanders(site.sql, sessions, members.size());
        }
    }

    /** Each member books once, and every class gets an equal share. */
    private Rate book(Mode mode, List<Integer> targets) throws ExecutionException, InterruptedException {
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, members.size()).boxed().toList());
        Collections.shuffle(order, random);
        if (mode.fillsUp()) {
            return new Opening(sessions, order, mode.hasMoves()).run(targets);
        }
        Queue<Integer> waiting = new ConcurrentLinkedQueue<>(order);
        Load load = new Load(
                        targets,
                        members.size() / BOOKINGS_PER_CONNECTION,
                        BOOKINGS_PER_CONNECTION,
                        0,
                        (http, connection) -> book(http, mode, waiting.remove()))
                .await(201, 503);
        return new Rate(load.perSecond(201), load.millis(503).size());
    }

    private int book(HttpConnection http, Mode mode, int member) throws IOException {
        Session session = sessions.get(member % CLASSES);
        String json = """
                {"resourceId": "%s", "start": "%s", "end": "%s", "memberId": "%s", "memberAsked": true}""".formatted(
                        session.resourceId(),
                        session.start(),
                        session.start().plus(Duration.ofMinutes(50)),
                        members.get(member));
        return mode == Mode.TOKEN
                ? http.send(
                        List.of("Authorization: Bearer " + token, "Idempotency-Key: " + UUID.randomUUID()),
                        "POST /api/bookings",
                        json)
                : http.send(member + 1, "POST /api/bookings", json);
    }

    /** Every visitor has a new connection, so a slow answer does not delay the next request. */
    private List<Load> readUntil(IntPredicate isDone) throws ExecutionException, InterruptedException {
        List<Load> reads = new ArrayList<>();
        do {
            reads.add(new Load(ports.get(reads.size() % ports.size()), 1, 0, (http, connection) -> read(http)));
            TimeUnit.MILLISECONDS.sleep(MILLIS_BETWEEN_READS);
        } while (!isDone.test(reads.size()));
        for (Load read : reads) {
            read.await(200, 503);
        }
        return reads;
    }

    private int read(HttpConnection http) throws IOException {
        return http.send(
                List.of("Accept: application/json"),
                "GET /api/resources/" + sessions.getFirst().resourceId() + "/slots",
                "");
    }

    private static List<Double> millis(List<Load> reads, int status) {
        return reads.stream().flatMap(read -> read.millis(status).stream()).toList();
    }

    /** Unsent emails would slow down the next measurement. */
    private void awaitEmails() throws InterruptedException {
        while (site.sql.fetchExists(DSL.table("email_outbox"), DSL.condition("not dead and due_at <= now()"))) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    @Override
    public void close() throws IOException {
        site.close();
        link.close();
    }
}
