package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Compares the library's rates of enqueueing and sending with those of an earlier release. */
@NullMarked
final class ReleaseComparison {

    private static final int ALONE = 2_000;
    private static final int TOGETHER = 10_000;
    private static final int WARM_UP_ROUNDS = 2;
    private static final int ROUNDS = 5;

    /** One round, with the emails that were enqueued per second. */
    private record Rates(double alone, double together, Drain sending) {}

    private ReleaseComparison() {}

    static void run(BenchRun run, Path baseline) throws IOException, ExecutionException, InterruptedException {
        run.progress("baseline");
        try (Side current = new Side(run, LibraryBench.library());
                Side earlier = new Side(run, baseline)) {
            List<List<Rates>> rounds = run.inTurns(List.of(current, earlier), WARM_UP_ROUNDS, ROUNDS, Side::round);
            Drain.compare(
                    run, "Against the baseline", sending(rounds.getFirst()), "The baseline", sending(rounds.getLast()));
            report(run, "enqueue with a transaction for each email", rounds, Rates::alone);
            report(run, "enqueue with all emails in one transaction", rounds, Rates::together);
        }
    }

    private static List<Drain> sending(List<Rates> rounds) {
        return rounds.stream().map(Rates::sending).toList();
    }

    private static void report(BenchRun run, String name, List<List<Rates>> rounds, Function<Rates, Double> rate) {
        run.reportRatio("Our rate / its rate, " + name, rounds.getFirst(), rounds.getLast(), rate);
    }

    /** A {@link ReleasePeer} with a database and a mail server of its own. */
    private static final class Side implements AutoCloseable {

        private final BenchRun run;
        private final Installation site;
        private final Process peer;

        Side(BenchRun run, Path jar) throws IOException {
            this.run = run;
            site = new Installation(run);
            peer = new ProcessBuilder(
                            System.getProperty("java.home") + "/bin/java",
                            "-cp",
                            LibraryBench.classPath("postgresql", jar),
                            ReleasePeer.class.getName(),
                            site.pool.getJdbcUrl(),
                            String.valueOf(site.sink.port()))
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        }

        Rates round() throws IOException, InterruptedException {
            int alone = run.size(ALONE);
            int together = run.size(TOGETHER);
            seconds("pause");
            double aloneRate = alone / seconds(alone + " 1");
            double togetherRate = together / seconds(together + " " + together);
            site.sql.execute("vacuum analyze bookpost.email_outbox");
            site.sql.execute("checkpoint");
            CpuTime before = CpuTime.read(peer.toHandle(), site.sql);
            seconds("resume");
            double rate = DrainBench.rate(site, "bookpost.email_outbox", alone + together);
            CpuTime cpu = CpuTime.read(peer.toHandle(), site.sql).since(before, alone + together);
            return new Rates(aloneRate, togetherRate, new Drain(rate, cpu));
        }

        private double seconds(String command) throws IOException {
            peer.outputWriter(UTF_8).append(command).append('\n').flush();
            return Long.parseLong(requireNonNull(peer.inputReader(UTF_8).readLine(), "The peer has ended")) / 1e9;
        }

        @Override
        public void close() throws IOException {
            peer.destroy();
            site.close();
        }
    }
}
