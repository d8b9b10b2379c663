package dev.bookpost.bench;

import dev.bookpost.tests.providers.EventSource;
import dev.bookpost.tests.providers.StandIn;
import dev.bookpost.tests.providers.Webhook;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** How long the service takes to answer SendGrid's largest batch of events, and whether it goes on sending meanwhile. */
@NullMarked
final class WebhookBench {

    private static final int BATCH_BYTES = 768 * 1024;
    private static final int MORE_THAN_FIT = 4_000;
    private static final int DISTANT_EVENTS = 2_000;

    private WebhookBench() {}

    static void run(BenchRun run) throws IOException, InterruptedException {
        List<Double> seconds = new ArrayList<>();
        List<Double> secondsAgain = new ArrayList<>();
        List<Double> relativeRates = new ArrayList<>();
        try (Installation site = new Installation(run);
                EventSource sendGrid = EventSource.of("sendgrid")) {
            String service = "http://localhost:"
                    + site.serve("--mail-url=smtp://localhost:" + site.sink.port() + "?security=none&"
                            + sendGrid.eventParameters());
            for (int round = 1; round <= run.rounds(); round++) {
                run.progress("round " + round);
                site.sql.execute("delete from email_history; delete from email_bounce; delete from email_delivery");
                site.sink.setLatency(Duration.ZERO);
                DrainBench.sendBacklog(site, run.size(MORE_THAN_FIT));
                Webhook batch = batchAboutHistory(site, sendGrid, MORE_THAN_FIT);
                site.sink.setLatency(Duration.ofMillis(50));
                double rate = DrainBench.sendBacklog(site, run.size(300));

                site.enqueue(MORE_THAN_FIT);
                site.sink.await(20);
                int sentBefore = site.sink.surplus();
                seconds.add(secondsToPost(batch, service));
                relativeRates.add((site.sink.surplus() - sentBefore) / seconds.getLast() / rate);
                secondsAgain.add(secondsToPost(batch, service));
                BenchRun.check(site.sql.fetchCount(DSL.table("email_bounce")) > 0, "No bounce was recorded");
                site.sink.setLatency(Duration.ZERO);
                DrainBench.rate(site, "email_outbox", MORE_THAN_FIT - 20);
            }
        }
        run.report("Seconds to answer a batch of 768 KB", seconds);
        run.report("Seconds to answer the same batch again", secondsAgain);
        run.report("Send rate: during the batch / before it", relativeRates);
        withDistantDatabase(run);
    }

    private static void withDistantDatabase(BenchRun run) throws IOException, InterruptedException {
        Map<String, List<Double>> figures = new LinkedHashMap<>();
        try (Installation site = new Installation(run);
                EventSource sendGrid = EventSource.of("sendgrid")) {
            String url = site.pool.getJdbcUrl();
            int port = URI.create(url.substring("jdbc:".length())).getPort();
            String mailUrl =
                    "--mail-url=smtp://localhost:" + site.sink.port() + "?security=none&" + sendGrid.eventParameters();
            site.serve(mailUrl);
            DrainBench.sendBacklog(site, DISTANT_EVENTS);
            site.stopProcesses();
            try (DelayedLink link = new DelayedLink(port, Duration.ofMillis(2))) {
                String service = "http://localhost:"
                        + site.serveAt(url.replace(":" + port, ":" + link.port()), mailUrl, "--roles=http");
                for (int round = 1; round <= run.rounds(); round++) {
                    site.sql.execute("delete from email_bounce; delete from email_delivery");
                    Webhook batch = batchAboutHistory(site, sendGrid, DISTANT_EVENTS);
                    for (String what : List.of("2,000 events", "their repeat")) {
                        link.takeRoundTrips();
                        figures.computeIfAbsent(
                                        "Seconds for " + what + ", database 2 ms away", any -> new ArrayList<>())
                                .add(secondsToPost(batch, service));
                        figures.computeIfAbsent("Round trips for " + what, any -> new ArrayList<>())
                                .add((double) link.takeRoundTrips());
                    }
                    BenchRun.check(
                            site.sql.fetchCount(DSL.table("email_delivery")) == DISTANT_EVENTS,
                            "Not every event was recorded");
                }
                site.stopProcesses();
            }
        }
        figures.forEach(run::report);
    }

    /** Each event is the first about its email, so each costs a write. One in twenty is a bounce, and the others are deliveries. */
    private static Webhook batchAboutHistory(Installation site, EventSource sendGrid, int limit) {
        StringJoiner events = new StringJoiner(",\r\n");
        int count = 0;
        for (Record row :
                site.sql.fetch("select id || '_' || tracking_id, recipient from email_history limit ?", limit)) {
            StandIn.Email email = new StandIn.Email("id" + count, row.get(1, String.class), row.get(0, String.class));
            StandIn.Event kind = count++ % 20 == 0 ? StandIn.Event.SOFT_BOUNCE : StandIn.Event.DELIVERED;
            String event = sendGrid.eventJson(kind, email, Instant.now()).toString();
            if (events.length() + event.length() > BATCH_BYTES) {
                break;
            }
            events.add(event);
        }
        return sendGrid.sign(events.toString(), Instant.now());
    }

    private static double secondsToPost(Webhook batch, String service) {
        long start = System.nanoTime();
        BenchRun.check(batch.postTo(service) == 200, "The batch was refused");
        return (System.nanoTime() - start) / 1e9;
    }
}
