package dev.bookpost.bench;

import dev.bookpost.bench.StudioRush.Mode;
import dev.bookpost.bench.StudioRush.Result;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Compares a {@link StudioRush} with its control, with another release, and on two processes. */
@NullMarked
final class StudioBench {
    private static final int MEMBERS = 320;
    private static final int WARM_UP_MILLIS = 25_000;
    private static final Duration DISTANCE = Duration.ofMillis(2);
    private static final List<Mode> WITH_ENOUGH_SEATS = List.of(Mode.CONTROL, Mode.TOKEN, Mode.SESSIONS);

    /** One row of the report, with a result for each round. */
    private record Row(String name, StudioRush studio, Mode mode, List<Result> results) {
        Row(String name, StudioRush studio, Mode mode) {
            this(name, studio, mode, new ArrayList<>());
        }

        List<Double> rates() {
            return results.stream().map(Result::perSecond).toList();
        }
    }

    private StudioBench() {}

    static void local(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        System.out.println("  A studio with a local database");
        try (StudioRush studio = new StudioRush(new Installation(run), Duration.ZERO, run.size(MEMBERS))) {
            compare(run, studio, Duration.ZERO);
        }
    }

    static void distant(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        System.out.println("  A studio with a database 2 ms away");

        try (StudioRush studio = new StudioRush(new Installation(run), DISTANCE, run.size(MEMBERS))) {
            compare(run, studio, DISTANCE);
            addProcess(run, studio, WITH_ENOUGH_SEATS);
            measure(
                    run,
                    List.of(
                            new Row("Sessions, two processes", studio, Mode.SESSIONS),
                            new Row("Token, two processes", studio, Mode.TOKEN)));
        }
    }

    static void waitlists(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        System.out.println("  A studio whose classes fill up, with a database 2 ms away");
        try (StudioRush studio = new StudioRush(new Installation(run), DISTANCE, run.size(MEMBERS))) {
            Row waitlists = new Row("Waitlists", studio, Mode.WAITLISTS);
            Row control = new Row("Waitlists, control", studio, Mode.WAITLISTS_CONTROL);
            Row moves = new Row("Moves", studio, Mode.MOVES);
            Row movesControl = new Row("Moves, control", studio, Mode.MOVES_CONTROL);
            List<Mode> warmUp = List.of(Mode.MOVES_CONTROL, Mode.WAITLISTS);
            measureWithBaseline(run, List.of(waitlists, control, moves, movesControl), DISTANCE, warmUp);
            run.reportRatio("Waitlists: rate / the control's", waitlists.rates(), control.rates());
            run.reportRatio("Moves: rate / the control's", moves.rates(), movesControl.rates());
        }
    }

    private static void compare(BenchRun run, StudioRush studio, Duration distance)
            throws IOException, ExecutionException, InterruptedException {
        Row sessions = new Row("Sessions", studio, Mode.SESSIONS);
        Row token = new Row("Token", studio, Mode.TOKEN);
        Row control = new Row("Control", studio, Mode.CONTROL);
        measureWithBaseline(run, List.of(sessions, control, token), distance, WITH_ENOUGH_SEATS);
        run.reportRatio("Sessions: rate / the control's", sessions.rates(), control.rates());
        run.reportRatio("Token: rate / the control's", token.rates(), control.rates());
    }

    /** Starts the rows' studio and measures them, in turn with another release if one is given. */
    private static void measureWithBaseline(BenchRun run, List<Row> ours, Duration distance, List<Mode> warmUp)
            throws IOException, ExecutionException, InterruptedException {
        addProcess(run, ours.getFirst().studio(), warmUp);
        String classPath = System.getProperty("bench.baseline.service");
        if (classPath == null) {
            measure(run, ours);
        } else {
            try (StudioRush baseline = new StudioRush(new Installation(run, classPath), distance, run.size(MEMBERS))) {
                addProcess(run, baseline, warmUp);
                List<Row> pairs = ours.stream()
                        .flatMap(row -> Stream.of(row, new Row(row.name() + ", baseline", baseline, row.mode())))
                        .toList();
                measure(run, pairs);
                for (int i = 0; i < pairs.size(); i += 2) {
                    run.reportRatio(
                            pairs.get(i).name() + ": rate / the baseline's",
                            pairs.get(i).rates(),
                            pairs.get(i + 1).rates());
                }
            }
        }
    }

    private static void addProcess(BenchRun run, StudioRush studio, List<Mode> modes)
            throws IOException, ExecutionException, InterruptedException {
        run.progress("starting and warming up a process");
        studio.addProcess(run.size(Integer.getInteger("bench.warmup.millis", WARM_UP_MILLIS)), modes);
    }

    private static void measure(BenchRun run, List<Row> rows)
            throws IOException, ExecutionException, InterruptedException {
        List<List<Result>> results =
                run.inTurns(rows, 0, run.rounds(), row -> row.studio().measure(row.mode()));
        for (int i = 0; i < rows.size(); i++) {
            rows.get(i).results().addAll(results.get(i));
        }
        for (Row row : rows) {
            run.report(
                    row.name() + (row.mode().fillsUp() ? ": requests per second" : ": bookings per second"),
                    row.rates());
            run.report(
                    row.name() + ": time of a read / when idle",
                    row.results().stream().map(Result::readSlowdown).toList());
            run.report(
                    row.name() + ": 503s in all rounds",
                    List.of(row.results().stream()
                            .mapToDouble(Result::unavailable)
                            .sum()));
        }
    }
}
