package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.bookpost.db.LocalPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;

/** What the packaged library costs an application. {@code -Dbench.baseline} names the jar of a release to compare with. */
@NullMarked
record FootprintBench(BenchRun run, LocalPostgres server, Sink sink) {

    private static final int STARTS = 7;
    private static final Duration IDLE = Duration.ofSeconds(30);

    static void run(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        // A server of its own, because statements are counted in its log. By default, that has only fatal errors.
        try (LocalPostgres server = LocalPostgres.temporary("log_min_messages=log")) {
            new FootprintBench(run, server, new Sink()).compare();
        }
    }

    private void compare() throws IOException, ExecutionException, InterruptedException {
        List<Library> libraries = new ArrayList<>(List.of(new Library("current", LibraryBench.library())));
        Optional.ofNullable(System.getProperty("bench.baseline"))
                .ifPresent(jar -> libraries.add(new Library("baseline", Path.of(jar))));
        for (Library library : libraries) {
            run.progress(library.name() + ": migrating, and counting statements");
            admin().createDatabase(library.name()).execute();
            admin().execute("alter database {0} set log_statement = 'all'", DSL.name(library.name()));
            Process process = start(library);
            measure(process);
            run.report("Statements per second when idle, " + library.name(), List.of(measureIdleStatementRate()));
            stop(process);
            // Logging would slow down the timed starts.
            admin().execute("alter database {0} reset log_statement", DSL.name(library.name()));
        }
        List<List<List<Double>>> starts = run.inTurns(libraries, 0, STARTS, library -> {
            Process process = start(library);
            List<Double> figures = measure(process);
            stop(process);
            return figures;
        });
        for (String measure : FootprintPeer.MEASURES) {
            Function<List<Double>, Double> figure = figures -> figures.get(FootprintPeer.MEASURES.indexOf(measure));
            run.report(measure, starts.getFirst(), figure);
            if (libraries.size() > 1) {
                run.reportRatio("  relative to the baseline", starts.getFirst(), starts.getLast(), figure);
            }
        }
    }

    /** The name is also that of its database. */
    private record Library(String name, Path jar) {}

    private DSLContext admin() {
        return DSL.using(server.dataSource("postgres"), SQLDialect.POSTGRES);
    }

    private double measureIdleStatementRate() throws InterruptedException {
        Duration idle = run.quick() ? IDLE.dividedBy(10) : IDLE;
        Thread.sleep(idle.dividedBy(6)); // the first email is settled and reported meanwhile
        long before = countLoggedStatements();
        BenchRun.check(before > 0, "The server's log shows no statements");
        Thread.sleep(idle); // the period that is measured
        return (countLoggedStatements() - before) / (double) idle.toSeconds();
    }

    /** Counts in the server's log, because {@code pg_stat_statements} misses repeated runs of a prepared COMMIT. */
    private long countLoggedStatements() {
        return admin().fetchSingle("select regexp_count(pg_read_file('server.log'), 'LOG:  (statement|execute)')")
                .get(0, long.class);
    }

    private Process start(Library library) throws IOException {
        return new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-cp",
                        LibraryBench.classPath("postgresql", library.jar()),
                        FootprintPeer.class.getName(),
                        server.url(library.name()),
                        String.valueOf(sink.port()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private List<Double> measure(Process process) throws IOException, InterruptedException {
        sink.await(1);
        process.outputWriter(UTF_8).append('\n').flush();
        String line = requireNonNull(process.inputReader(UTF_8).readLine(), "The application has ended");
        return Stream.of(line.split(" ", -1)).map(Double::valueOf).toList();
    }

    private static void stop(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        process.waitFor();
    }
}
