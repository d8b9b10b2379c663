package dev.bookpost.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** What {@code keep-contents} costs in the scenarios {@code library} and {@code drain}. */
@NullMarked
final class KeepingBench {

    private static final int EMAILS = 10_000;
    private static final int WARM_UP_ROUNDS = 3;
    private static final int ROUNDS = 6;

    /** Sends a backlog, and returns emails per second. */
    private interface Sender {
        double send(int emails) throws IOException, InterruptedException;
    }

    private KeepingBench() {}

    /** The other side is the baseline release or, without one, this code with keeping off. */
    static void run(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        Path jar = Path.of(
                System.getProperty("bench.baseline", LibraryBench.library().toString()));
        try (Installation site = new Installation(run);
                Installation other = new Installation(run);
                LibraryPeers keeping = new LibraryPeers(site, site.sink.port(), List.of("-Dbench.keep=true"));
                LibraryPeers baseline = new LibraryPeers(other, other.sink.port(), List.of(), jar)) {
            compare(
                    run,
                    "library",
                    site,
                    emails -> keeping.sendWithLibrary(emails).rate(),
                    emails -> baseline.sendWithLibrary(emails).rate());
        }
        String service = System.getProperty("bench.baseline.service");
        try (Installation site = new Installation(run);
                Installation other = service == null ? new Installation(run) : new Installation(run, service)) {
            site.serve();
            other.serve(service == null ? new String[] {"--keep-contents=0s"} : new String[0]);
            compare(
                    run,
                    "service",
                    site,
                    emails -> DrainBench.sendBacklog(site, emails),
                    emails -> DrainBench.sendBacklog(other, emails));
        }
    }

    private static void compare(BenchRun run, String host, Installation site, Sender keeping, Sender baseline)
            throws IOException, ExecutionException, InterruptedException {
        int emails = run.size(EMAILS);
        run.progress(host);
        List<List<Double>> rates =
                run.inTurns(List.of(keeping, baseline), WARM_UP_ROUNDS, ROUNDS, sender -> sender.send(emails));
        int kept = site.sql.fetchCount(DSL.table("email_kept"), DSL.condition("payload is not null"));
        BenchRun.check(kept == (WARM_UP_ROUNDS + rates.getFirst().size()) * emails, "Some emails were not kept");
        run.reportRatio("Rate of the " + host + " with keeping / the baseline's", rates.getFirst(), rates.getLast());
        double bytes = site.sql
                .fetchSingle("select pg_total_relation_size('email_kept')")
                .get(0, double.class);
        run.report("Bytes for each email that the " + host + " keeps, with indexes", List.of(bytes / kept));
    }
}
