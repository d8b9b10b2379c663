package dev.bookpost.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** The current code and, if {@code -Dbench.baseline.service} is set, another release. Each has its own release's schema. */
@NullMarked
record Sides(BenchRun run, List<Installation> sites) implements AutoCloseable {

    private static final int PAIRED_ROUNDS = 5;

    static Sides open(BenchRun run) throws IOException {
        List<Installation> sites = new ArrayList<>(List.of(new Installation(run)));
        String baseline = System.getProperty("bench.baseline.service");
        if (baseline != null) {
            sites.add(Installation.withOwnSchema(run, baseline));
        }
        return new Sides(run, sites);
    }

    boolean hasBaseline() {
        return sites.size() > 1;
    }

    /** Returns the results of each of {@link #sites}. Without a baseline there is only one round. */
    <R> List<List<R>> inTurns(BenchRun.Measure<Installation, R> measure)
            throws IOException, ExecutionException, InterruptedException {
        return run.inTurns(sites, 0, hasBaseline() ? PAIRED_ROUNDS : 1, measure);
    }

    /** Prints the current code's figure and, with a baseline, that release's figure and their ratio. */
    <R> void report(String what, List<List<R>> results, Function<R, Double> figure) {
        List<Double> current = results.getFirst().stream().map(figure).toList();
        run.report(what, current);
        if (hasBaseline()) {
            List<Double> baseline = results.getLast().stream().map(figure).toList();
            run.report("  the baseline's", baseline);
            run.reportRatio("  ours / the baseline's", current, baseline);
        }
    }

    @Override
    public void close() {
        sites.forEach(Installation::close);
    }
}
