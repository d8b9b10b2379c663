package dev.bookpost.bench;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How fast one backlog was sent, and at what cost.
 *
 * @param rate emails per second
 * @param cpu for each email
 */
@NullMarked
record Drain(double rate, CpuTime cpu) {

    /** Prints the figures of two sides that took turns, and how many times better ours are. */
    static void compare(BenchRun run, String title, List<Drain> ours, String peer, List<Drain> theirs) {
        run.heading(title);
        report(run, "Bookpost", ours);
        report(run, peer, theirs);
        run.reportRatio("Our rate / its rate", ours, theirs, Drain::rate);
        run.reportRatio("Its CPU for each email / ours", theirs, ours, drain -> drain.cpu.total());
    }

    private static void report(BenchRun run, String side, List<Drain> rounds) {
        run.report(side + ": emails per second", rounds, Drain::rate);
        run.report("  CPU microseconds for each email: JVM", rounds, drain -> drain.cpu.application());
        run.report("  PostgreSQL", rounds, drain -> drain.cpu.database());
        run.report("  mail server", rounds, drain -> drain.cpu.mailServer());
    }
}
