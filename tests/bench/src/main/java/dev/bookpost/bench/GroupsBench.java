package dev.bookpost.bench;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** How fast the service sends other emails that are queued behind one long group, whose emails go one at a time. */
@NullMarked
final class GroupsBench {

    private static final int GROUP = 50_000;
    private static final int OTHERS = 20_000;
    private static final int ROUNDS = 5;

    private GroupsBench() {}

    static void run(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        try (Installation site = new Installation(run)) {
            site.serve();
            DrainBench.sendBacklog(site, run.size(OTHERS));
            List<List<Double>> rates = run.inTurns(
                    List.of(run.size(GROUP), 0), 1, ROUNDS, group -> rateOfOthers(site, group, run.size(OTHERS)));
            run.report("Emails per second, alone", rates.getLast());
            run.reportRatio("Rate beside a new group of 50,000 / alone", rates.getFirst(), rates.getLast());
        }
    }

    /** The time includes the wait for the first claim, because the group may be what delays it. */
    private static double rateOfOthers(Installation site, int group, int others) throws InterruptedException {
        site.sql.transaction(transaction -> {
            // The commit makes everything due at once, so that nothing can be prepared for the group beforehand.
            Installation.enqueue(transaction.dsl(), group, "long");
            Installation.enqueue(transaction.dsl(), others, null);
        });
        long start = System.nanoTime();
        long last = site.sql.fetchSingle("select max(seq) from email_outbox").get(0, long.class);
        site.sink.await(others);
        while (site.sql.fetchExists(DSL.table("email_outbox"), DSL.condition("seq > ?", last - others))) {
            TimeUnit.MILLISECONDS.sleep(20);
        }
        double rate = others * 1e9 / (System.nanoTime() - start);
        site.sql.execute("truncate email_outbox cascade");
        TimeUnit.SECONDS.sleep(1); // for an email of the group that is in flight
        site.sink.await(site.sink.surplus());
        return rate;
    }
}
