package dev.bookpost.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** How fast the packaged library sends a backlog, compared with db-scheduler and plain Jakarta Mail. */
@NullMarked
final class LibraryBench {

    private static final int EMAILS = 10_000;
    private static final int WARM_UP_ROUNDS = 2;
    private static final int ROUNDS = 5;
    private static final String FAST_LOOKUP =
            "-Djakarta.mail.util.StreamProvider=org.eclipse.angus.mail.util.MailStreamProvider";

    /** What both applications have on their class path. Its length matters, because Jakarta Mail searches it. */
    private static final Pattern DEPENDENCY =
            Pattern.compile("(simple-java-mail|core-module|angus-|jakarta[.](mail|activation)|jmail|slf4j-api"
                    + "|throwing-function|jetbrains-|HikariCP|db-scheduler|cron-utils).*[.]jar");

    private LibraryBench() {}

    static void run(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        try (Installation site = new Installation(run)) {
            compare(run, site, "no JVM options", List.of());
            compare(run, site, "StreamProvider set on both", List.of(FAST_LOOKUP));
        }
        String baseline = System.getProperty("bench.baseline");
        if (baseline != null) {
            ReleaseComparison.run(run, Path.of(baseline));
        }
    }

    private static void compare(BenchRun run, Installation site, String name, List<String> options)
            throws IOException, InterruptedException {
        int emails = run.size(EMAILS);
        try (LibraryPeers peers = new LibraryPeers(site, site.sink.port(), options)) {
            List<Double> ours = new ArrayList<>();
            List<Double> theirs = new ArrayList<>();
            for (int round = 1 - WARM_UP_ROUNDS; round <= (run.quick() ? 1 : ROUNDS); round++) {
                run.progress(name + (round < 1 ? ": warming up" : ": round " + round));
                ours.add(peers.sendWithLibrary(emails));
                theirs.add(peers.sendWithScheduler(emails));
            }
            run.report("Emails per second, " + name, ours.subList(WARM_UP_ROUNDS, ours.size()));
            run.reportRatio(
                    "Our rate / rate of db-scheduler, " + name,
                    ours.subList(WARM_UP_ROUNDS, ours.size()),
                    theirs.subList(WARM_UP_ROUNDS, theirs.size()));
        }
    }

    /** Returns the packaged library that the launcher has built. */
    static Path library() throws IOException {
        try (Stream<Path> built = Files.list(Path.of(System.getProperty("bench.library")))) {
            return built.filter(file -> file.getFileName().toString().matches("bookpost-outbox-[\\d.]+[.]jar"))
                    .findAny()
                    .orElseThrow();
        }
    }

    /** Takes the start of the name of the JDBC driver's jar. */
    static String classPath(String driver, Path library) {
        String[] own = System.getProperty("java.class.path").split(File.pathSeparator);
        Stream<String> dependencies = Stream.of(own).filter(jar -> {
            String name = Path.of(jar).getFileName().toString();
            return name.startsWith(driver) || DEPENDENCY.matcher(name).matches();
        });
        return Stream.concat(Stream.of(own[0], library.toString()), dependencies)
                .collect(Collectors.joining(File.pathSeparator));
    }
}
