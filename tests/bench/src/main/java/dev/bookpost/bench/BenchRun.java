package dev.bookpost.bench;

import dev.bookpost.db.LocalPostgres;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** What the scenarios of one run share: the database server, the size of the run and the output format. */
@NullMarked
record BenchRun(LocalPostgres server, boolean quick) {

    private static final int MOST_ROUNDS = 9;

    /** Takes one measurement of one side of a comparison. */
    interface Measure<S, R> {
        R take(S side) throws IOException, ExecutionException, InterruptedException;
    }

    /** Returns a tenth of the size in a quick run. */
    int size(int full) {
        return quick ? full / 10 : full;
    }

    int rounds() {
        return quick ? 1 : 3;
    }

    /**
     * Measures every side in each round, in an order that reverses from round to round. A quick run has one round
     * after the warm-up.
     *
     * @return a list of results for each side, without those of the warm-up
     */
    <S, R> List<List<R>> inTurns(List<S> sides, int warmUpRounds, int rounds, Measure<S, R> measure)
            throws IOException, ExecutionException, InterruptedException {
        List<List<R>> results = new ArrayList<>();
        sides.forEach(side -> results.add(new ArrayList<>()));
        for (int round = 1 - warmUpRounds; round <= (quick ? 1 : rounds); round++) {
            progress(round < 1 ? "warming up" : "round " + round);
            for (int turn = 0; turn < sides.size(); turn++) {
                int side = round % 2 == 0 ? sides.size() - 1 - turn : turn;
                R result = measure.take(sides.get(side));
                if (round >= 1) {
                    results.get(side).add(result);
                }
            }
        }
        return results;
    }

    void progress(String step) {
        System.err.println("  ... " + step);
    }

    void heading(String title) {
        System.out.println(" " + title);
    }

    <R> void report(String what, List<R> rounds, Function<R, Double> figure) {
        report(what, rounds.stream().map(figure).toList());
    }

    <R> void reportRatio(String what, List<R> rounds, List<R> baseline, Function<R, Double> figure) {
        reportRatio(
                what,
                rounds.stream().map(figure).toList(),
                baseline.stream().map(figure).toList());
    }

    /** Prints the median, and every round or, if there are many samples, their range. */
    void report(String what, List<Double> values) {
        String range = values.size() > MOST_ROUNDS
                ? " (%.2f to %.2f, %d samples)"
                        .formatted(Collections.min(values), Collections.max(values), values.size())
                : values.stream().map("%.2f"::formatted).collect(Collectors.joining(", ", " (", ")"));
        System.out.printf("  %-66s %9.2f%s%n", what, median(values), range);
    }

    void reportRatio(String what, List<Double> values, List<Double> baseline) {
        report(
                what,
                IntStream.range(0, values.size())
                        .mapToObj(i -> values.get(i) / baseline.get(i))
                        .toList());
    }

    static double median(List<Double> values) {
        return values.stream().sorted().toList().get((values.size() - 1) / 2);
    }

    static void check(boolean condition, String failure) {
        if (!condition) {
            throw new IllegalStateException(failure);
        }
    }
}
