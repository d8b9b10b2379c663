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

    /** Emails per second, of the others and of the group meanwhile. */
    private record Rates(double others, double group) {}

    private GroupsBench() {}

    static void run(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        try (Sides sides = Sides.open(run)) {
            for (Installation site : sides.sites()) {
                site.serve("--outbox-poll=PT0.1S"); // a plain INSERT wakes no dispatcher
                DrainBench.sendBacklog(site, run.size(OTHERS));
                List<List<Rates>> rates = run.inTurns(
                        List.of(run.size(GROUP), 0), 0, ROUNDS, group -> send(site, group, run.size(OTHERS)));
                run.heading(site.equals(sides.sites().getFirst()) ? "The current code" : "The baseline");
                run.report("Emails per second, alone", rates.getLast(), Rates::others);
                run.reportRatio(
                        "Rate beside a new group of 50,000 / alone", rates.getFirst(), rates.getLast(), Rates::others);
                run.report("The group's emails per second meanwhile", rates.getFirst(), Rates::group);
            }
        }
    }

    /** The time includes the wait for the first claim, because the group may be what delays it. */
    private static Rates send(Installation site, int group, int others) throws InterruptedException {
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
        double seconds = (System.nanoTime() - start) / 1e9;
        Rates rates = new Rates(others / seconds, site.sink.surplus() / seconds);
        site.sql.execute("truncate email_outbox cascade");
        TimeUnit.SECONDS.sleep(1); // for an email of the group that is in flight
        site.sink.await(site.sink.surplus());
        return rates;
    }
}
