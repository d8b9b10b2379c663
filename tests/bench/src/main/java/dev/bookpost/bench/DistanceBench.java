package dev.bookpost.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The comparison of {@link LibraryBench}, with a mail server that is 40 ms away. */
@NullMarked
final class DistanceBench {

    private static final Duration ROUND_TRIP = Duration.ofMillis(40);
    private static final int EMAILS = 500;

    private DistanceBench() {}

    static void run(BenchRun run) throws IOException, InterruptedException {
        int emails = run.size(EMAILS);
        try (Installation site = new Installation(run);
                DelayedLink link = new DelayedLink(site.sink.port(), ROUND_TRIP);
                LibraryPeers peers = new LibraryPeers(site, link.port(), List.of())) {
            List<Double> ours = new ArrayList<>();
            List<Double> theirs = new ArrayList<>();
            List<Double> ourTrips = new ArrayList<>();
            List<Double> theirTrips = new ArrayList<>();
            for (int round = 1; round <= run.rounds(); round++) {
                run.progress("round " + round);
                ours.add(peers.sendWithLibrary(emails).rate());
                ourTrips.add((double) link.takeRoundTrips() / emails);
                theirs.add(peers.sendWithScheduler(emails).rate());
                theirTrips.add((double) link.takeRoundTrips() / emails);
            }
            run.report("Emails per second", ours);
            run.reportRatio("Our rate / rate of db-scheduler", ours, theirs);
            run.report("Round trips for each email", ourTrips);
            run.report("Round trips for each email of db-scheduler", theirTrips);
        }
    }
}
