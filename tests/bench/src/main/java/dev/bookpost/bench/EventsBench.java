package dev.bookpost.bench;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Reading the event feed at two sizes, and its webhook catching up. */
@NullMarked
final class EventsBench {
    private static final int WARM_UP_ROUNDS = 3;

    private EventsBench() {}

    static void run(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        pages(run);
        catchUp(run);
    }

    private static void pages(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        try (Installation small = new Installation(run);
                Installation large = new Installation(run)) {
            List<String> requests = List.of(fill(small, 1_000), fill(large, run.size(1_000_000)));
            List<Integer> ports = List.of(small.serve(), large.serve());
            List<List<Double>> millis = List.of(new ArrayList<>(), new ArrayList<>());
            for (int round = 1 - WARM_UP_ROUNDS; round <= run.rounds(); round++) {
                for (int side = 0; side < 2; side++) {
                    String request = requests.get(side);
                    Load load = new Load(ports.get(side), 1, run.size(3_000), (http, i) -> http.send(0, request, ""))
                            .await(200);
                    if (round > 0) {
                        millis.get(side).add(load.medianMillis(200));
                    }
                }
            }
            run.report("Milliseconds for a page of 50 events, among a thousand", millis.getFirst());
            run.reportRatio("Time of a page: among a million / among a thousand", millis.getLast(), millis.getFirst());
        }
    }

    /** Adds numbered events, and returns the request for a page in their middle. */
    private static String fill(Installation site, int events) {
        site.addMembers(0);
        addEvents(site, events, true);
        site.sql.execute("vacuum analyze studio_event");
        return "GET /api/events?cursor="
                + site.sql.fetchValue("select position || '_' || id from studio_event where position = ?", events / 2);
    }

    private static void addEvents(Installation site, int count, boolean isNumbered) {
        site.sql.execute("""
        insert into studio_event (id, position, type, occurred_at, booking_id, resource_id, status)
        select gen_random_uuid(), case when ? then i end, 'BOOKING_CREATED', now(), gen_random_uuid(), gen_random_uuid(), 'CONFIRMED'
        from generate_series(1, ?) i""", isNumbered, count);
    }

    /** A long backlog takes minutes, so the sides take turns with short ones after it. */
    private static void catchUp(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        BlockingQueue<String> received = new LinkedBlockingQueue<>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                received.add(String.valueOf(exchange.getRequestHeaders().getFirst("webhook-id")));
                exchange.sendResponseHeaders(204, -1);
            }
        });
        receiver.start();
        try (Sides sides = Sides.open(run)) {
            List<List<Double>> first = new ArrayList<>();
            for (Installation site : sides.sites()) {
                site.serve(
                        "--events-webhook-url=http://localhost:"
                                + receiver.getAddress().getPort(),
                        "--events-webhook-secret=whsec_" + "A".repeat(32));
                run.progress("catching up");
                first.add(List.of(postBacklog(site, run.size(100_000), received)));
            }
            sides.report("Events per second to the webhook, from a long backlog", first, Function.identity());
            if (sides.hasBaseline()) {
                sides.report(
                        "Events per second to the webhook, from short backlogs",
                        sides.inTurns(site -> postBacklog(site, run.size(5_000), received)),
                        Function.identity());
            }
        } finally {
            receiver.stop(0);
        }
    }

    /** Returns events per second. */
    private static double postBacklog(Installation site, int events, BlockingQueue<String> received)
            throws InterruptedException {
        Object last = site.sql.fetchValue("select coalesce(max(seq), 0) from studio_event");
        addEvents(site, events, false);
        long start = System.nanoTime();
        for (Object id : site.sql.fetchValues(
                "select id::text from studio_event where booking_id is not null and seq > ? order by seq", last)) {
            BenchRun.check(
                    id.equals(received.poll(2, TimeUnit.MINUTES)), "An event is missing, repeated or out of order");
        }
        return events * 1e9 / (System.nanoTime() - start);
    }
}
