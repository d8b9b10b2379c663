package dev.bookpost.bench;

import dev.bookpost.db.LocalPostgres;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** What the scenarios of one run share: the database server, the size of the run and the output format. */
@NullMarked
record BenchRun(LocalPostgres server, boolean quick) {

    /** Returns a tenth of the size in a quick run. */
    int size(int full) {
        return quick ? full / 10 : full;
    }

    int rounds() {
        return quick ? 1 : 3;
    }

    void progress(String step) {
        System.err.println("  ... " + step);
    }

    /** Prints the median and the range. */
    void report(String what, List<Double> values) {
        String range = values.size() == 1
                ? ""
                : " (%.2f to %.2f, %d samples)"
                        .formatted(Collections.min(values), Collections.max(values), values.size());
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
