package dev.bookpost.bench;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** Many members booking at the same moment. Their emails are sent meanwhile. */
@NullMarked
final class BookingBench {

    private static final int CONNECTIONS = 64;
    private static final int MEMBERS = 5_000;
    private static final int SEATS = 20;
    private static final int WARM_UP_ROUNDS = 3;
    private static final int PAIRED_ROUNDS = 7;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private record Round(double reads, double refusals, double accepted, double idleMillis, double busyMillis) {}

    private record Overload(Load load, double emailsPerBooking) {}

    private final Installation site;
    private final int port;
    private final long millis;
    private final Instant firstHour;
    private final List<UUID> rooms;
    private final AtomicInteger bookings = new AtomicInteger();

    private BookingBench(BenchRun run, Installation site) throws IOException {
        this.site = site;
        millis = run.size(4_000);
        site.addMembers(MEMBERS);
        rooms = Stream.generate(() -> site.addResource(1)).limit(31).toList();
        firstHour = site.sql
                .fetchSingle("select now() + interval '3 days'")
                .get(0, Instant.class)
                .truncatedTo(ChronoUnit.HOURS);
        port = site.serve();
    }

    static void rush(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        String baseline = System.getProperty("bench.baseline.service");
        if (baseline == null) {
            rushAlone(run);
        } else {
            rushInTurns(run, baseline);
        }
    }

    /** Compares the service with another release's. */
    private static void rushInTurns(BenchRun run, String baselineClassPath)
            throws IOException, ExecutionException, InterruptedException {
        try (Installation site = new Installation(run);
                Installation baseline = new Installation(run, baselineClassPath)) {
            List<BookingBench> both = List.of(new BookingBench(run, site), new BookingBench(run, baseline));
            List<List<Round>> bySide = run.inTurns(both, WARM_UP_ROUNDS, PAIRED_ROUNDS, BookingBench::runRound);
            report(run, bySide.getFirst());
            BiConsumer<String, Function<Round, Double>> compare = (what, rate) -> run.reportRatio(
                    "Rate of " + what + " / the baseline's",
                    values(bySide.getFirst(), rate),
                    values(bySide.getLast(), rate));
            compare.accept("reads", Round::reads);
            compare.accept("accepted bookings", Round::accepted);
            compare.accept("refused bookings", Round::refusals);
        }
    }

    private static void rushAlone(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        try (Installation site = new Installation(run)) {
            List<BookingBench> alone = List.of(new BookingBench(run, site));
            report(
                    run,
                    run.inTurns(alone, WARM_UP_ROUNDS, run.rounds(), BookingBench::runRound)
                            .getFirst());
        }
    }

    private static void report(BenchRun run, List<Round> rounds) {
        run.report("Signed-in reads per second", values(rounds, Round::reads));
        run.report("Accepted bookings per second", values(rounds, Round::accepted));
        run.report("Refused bookings for a full class, per second", values(rounds, Round::refusals));
        run.reportRatio(
                "Rate of refused bookings / rate of reads",
                values(rounds, Round::refusals),
                values(rounds, Round::reads));
        run.reportRatio(
                "Time to book another room: during the rush / when idle",
                values(rounds, Round::busyMillis),
                values(rounds, Round::idleMillis));
        run.reportRatio(
                "Rate of accepted bookings across 31 rooms / rate of reads",
                values(rounds, Round::accepted),
                values(rounds, Round::reads));
    }

    private static List<Double> values(List<Round> rounds, Function<Round, Double> measure) {
        return rounds.stream().map(measure).toList();
    }

    private Round runRound() throws ExecutionException, InterruptedException {
        Round round = measure();
        awaitEmails();
        return round;
    }

    /** One round's emails would slow down the next round. */
    private void awaitEmails() throws InterruptedException {
        while (site.sql.fetchExists(DSL.table("email_outbox"), DSL.condition("not dead and due_at <= now()"))) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private Round measure() throws ExecutionException, InterruptedException {
        site.sql.execute("analyze");
        Load reads = new Load(port, CONNECTIONS, millis, (http, i) -> http.send(i + 1, "GET /api/members/me", ""))
                .await(200);
        Load idle = bookFreeRooms(1, millis / 4).await(201);
        String popular = request(site.addResource(SEATS), 0);
        Load rush = new Load(port, CONNECTIONS, millis, (http, i) -> http.send(i + 1, "POST /api/bookings", popular));
        Load busy = bookFreeRooms(1, millis).await(201);
        BenchRun.check(rush.await(201, 409).millis(201).size() == SEATS, "The class does not have exactly 20 winners");
        Load accepted = bookFreeRooms(CONNECTIONS, millis).await(201);
        return new Round(
                reads.perSecond(200),
                rush.perSecond(409),
                accepted.perSecond(201),
                idle.medianMillis(201),
                busy.medianMillis(201));
    }

    static void overload(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        try (Sides sides = Sides.open(run)) {
            List<BookingBench> benches = new ArrayList<>();
            for (Installation site : sides.sites()) {
                BookingBench bench = new BookingBench(run, site);
                run.progress("warming up");
                bench.bookFreeRooms(CONNECTIONS, 6 * bench.millis).await(201, 503);
                bench.awaitEmails();
                benches.add(bench);
            }
            List<List<Overload>> results = sides.inTurns(
                    site -> benches.get(sides.sites().indexOf(site)).measureOverload());
            sides.report(
                    "Accepted bookings per second",
                    results,
                    result -> result.load().perSecond(201));
            sides.report(
                    "Median milliseconds until a 201",
                    results,
                    result -> result.load().medianMillis(201));
            sides.report("Emails sent during the overload, per accepted booking", results, Overload::emailsPerBooking);
            IntFunction<List<Double>> times = status -> results.getFirst().stream()
                    .flatMap(result -> result.load().millis(status).stream())
                    .toList();
            run.report("Milliseconds until a 201", times.apply(201));
            if (times.apply(503).isEmpty()) {
                run.progress("no request was refused");
            } else {
                run.report(
                        "Milliseconds until a 503",
                        times.apply(503).stream()
                                .map(time -> time - RETRY_AFTER.toMillis())
                                .toList());
            }
        }
    }

    private Overload measureOverload() throws ExecutionException, InterruptedException {
        int before = site.sink.surplus();
        Load load = new Load(port, 800, 4 * millis, (http, i) -> {
                    int status = bookFreeRoom(http);
                    LockSupport.parkNanos(status == 201 ? 0 : RETRY_AFTER.toNanos());
                    return status;
                })
                .await(201, 503);
        int emails = site.sink.surplus() - before;
        awaitEmails();
        return new Overload(load, emails / (double) load.millis(201).size());
    }

    private Load bookFreeRooms(int connections, long time) {
        return new Load(port, connections, time, (http, i) -> bookFreeRoom(http));
    }

    private int bookFreeRoom(HttpConnection http) throws IOException {
        int number = bookings.getAndIncrement();
        return http.send(
                1 + number % MEMBERS,
                "POST /api/bookings",
                request(rooms.get(number % rooms.size()), number / rooms.size()));
    }

    private String request(UUID resource, int hour) {
        Instant start = firstHour.plus(Duration.ofHours(hour));
        return "{\"resourceId\": \"%s\", \"start\": \"%s\", \"end\": \"%s\"}"
                .formatted(resource, start, start.plus(Duration.ofMinutes(50)));
    }
}
