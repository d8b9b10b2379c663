package dev.bookpost.bench;

import dev.bookpost.bootstrap.KafkaServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** How fast {@code serve} sends a backlog of booking confirmations. */
@NullMarked
final class DrainBench {

    private static final int BATCH = 20_000;

    /** More than other scenarios take, because a shared machine can change speed between the parts of one round. */
    private static final int DRAIN_ROUNDS = 7;

    private static final int SNAPSHOT_ROUNDS = 5;

    private DrainBench() {}

    static void drain(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        if (System.getProperty("bench.baseline.service") != null) {
            drainBesideBaseline(run);
        }
        int emails = run.size(BATCH);
        try (Installation site = new Installation(run);
                Peers peers = new Peers(site)) {
            run.progress("warming up the peers");
            peers.sendDirectly(emails);
            peers.sendWithScheduler(emails);
            site.serve();
            run.progress("first emails after a start");
            double cold = sendBacklog(site, emails);
            sendBacklog(site, emails);
            List<Double> warm = new ArrayList<>();
            List<Double> scheduler = new ArrayList<>();
            List<Double> direct = new ArrayList<>();
            for (int round = 1; round <= (run.quick() ? 1 : DRAIN_ROUNDS); round++) {
                run.progress("round " + round);
                warm.add(sendBacklog(site, emails));
                scheduler.add(peers.sendWithScheduler(emails));
                direct.add(peers.sendDirectly(emails));
            }
            run.report("Emails per second, warm", warm);
            run.reportRatio("Our rate / rate of db-scheduler", warm, scheduler);
            run.reportRatio("Our rate / rate of our SMTP client with no database", warm, direct);
            run.report(
                    "Rate after a start / warm rate",
                    warm.stream().map(rate -> cold / rate).toList());
        }
    }

    private static void drainBesideBaseline(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        try (Sides sides = Sides.open(run)) {
            for (Installation site : sides.sites()) {
                site.serve();
                sendBacklog(site, run.size(2 * BATCH));
            }
            sides.report(
                    "Emails per second, beside the baseline",
                    sides.inTurns(site -> sendBacklog(site, run.size(BATCH))),
                    Function.identity());
        }
    }

    static void snapshot(BenchRun run) throws IOException, InterruptedException, SQLException {
        int emails = run.size(BATCH);
        try (Installation site = new Installation(run)) {
            site.serve();
            run.progress("warming up");
            sendBacklog(site, 2 * emails);
            List<Double> with = new ArrayList<>();
            List<Double> without = new ArrayList<>();
            for (int round = 1; round <= (run.quick() ? 1 : SNAPSHOT_ROUNDS); round++) {
                run.progress("round " + round);
                without.add(sendBacklog(site, emails));
                with.add(sendThirdBacklogDuringBackup(site, emails));
            }
            run.reportRatio("Send rate: with an old snapshot open / without", with, without);
        }
    }

    private static double sendThirdBacklogDuringBackup(Installation site, int emails)
            throws InterruptedException, SQLException {
        try (Connection backup = site.pool.getConnection()) {
            backup.setAutoCommit(false);
            DSL.using(backup).execute("set transaction isolation level repeatable read; select count(*) from email");
            sendBacklog(site, emails);
            sendBacklog(site, emails);
            return sendBacklog(site, emails);
        }
    }

    static void scale(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        Path folder = Files.createTempDirectory("bookpost-bench");
        Map<Installation, KafkaServer> brokers = new HashMap<>();
        try (Sides sides = Sides.open(run)) {
            compareOneAndFour(sides, "dispatchers", site -> new String[] {"--roles=dispatcher"});
            Function<Installation, String> broker = site -> "--kafka-bootstrap="
                    + Objects.requireNonNull(brokers.get(site)).address();
            for (Installation site : sides.sites()) {
                brokers.put(site, KafkaServer.start(Files.createTempDirectory(folder, "broker")));
                site.serve("--roles=publisher", broker.apply(site));
            }
            compareOneAndFour(sides, "Kafka consumers", site -> new String[] {"--roles=consumer", broker.apply(site)});
        } finally {
            for (KafkaServer broker : brokers.values()) {
                broker.close();
            }
        }
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }

    /** One process only waits for the mail server, so it needs a single round. */
    private static void compareOneAndFour(Sides sides, String name, Function<Installation, String[]> options)
            throws IOException, ExecutionException, InterruptedException {
        BenchRun run = sides.run();
        List<List<Double>> one = new ArrayList<>();
        for (Installation site : sides.sites()) {
            run.progress(name + ": one, then warming up four");
            site.serve(options.apply(site));
            warmUpThenSlowDown(site, run.size(3_000));
            one.add(List.of(sendBacklog(site, run.size(1_500))));
            for (int i = 1; i < 4; i++) {
                site.serve(options.apply(site));
            }
            warmUpThenSlowDown(site, run.size(12_000));
        }
        List<List<Double>> four = sides.inTurns(site -> sendBacklog(site, run.size(6_000)));
        for (Installation site : sides.sites()) {
            site.stopProcesses();
            BenchRun.check(site.sink.surplus() == 0, "Some emails were sent twice");
        }
        sides.report("Emails per second at 50 ms each, for one of the " + name, one, Function.identity());
        sides.report("Emails per second at 50 ms each, for four " + name, four, Function.identity());
        double rateOfOne = one.getFirst().getFirst();
        run.report(
                "Send rate: four " + name + " / one (no duplicates)",
                four.getFirst().stream().map(rate -> rate / rateOfOne).toList());
    }

    private static void warmUpThenSlowDown(Installation site, int emails) throws InterruptedException {
        site.sink.setLatency(Duration.ZERO);
        sendBacklog(site, emails);
        site.sink.setLatency(Duration.ofMillis(50));
    }

    static double sendBacklog(Installation site, int emails) throws InterruptedException {
        site.sql.execute("update outbox_control set paused_since = now()");
        site.enqueue(emails);
        site.sql.execute("vacuum analyze email_outbox");
        site.sql.execute("checkpoint");
        site.sql.execute("update outbox_control set paused_since = null");
        return rate(site, "email_outbox", emails);
    }

    /** Returns emails per second, from the first accepted email until the last result has been written. */
    static double rate(Installation site, String table, int emails) throws InterruptedException {
        site.sink.await(emails);
        while (site.sql.fetchExists(DSL.table(table))) {
            TimeUnit.MILLISECONDS.sleep(1);
        }
        return emails * 1e9 / (System.nanoTime() - site.sink.firstAcceptedAt());
    }
}
