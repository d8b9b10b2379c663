package dev.bookpost.bench;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** How fast the packaged library sends a backlog, compared with db-scheduler and plain Jakarta Mail. */
@NullMarked
final class LibraryBench {

    private static final int FIRST_EMAILS = 40_000;
    private static final int EMAILS = 10_000;
    /** After this many rounds, the JIT compiler has little left to do on either side. */
    private static final int WARM_UP_ROUNDS = 15;

    private static final int DEFAULT_WARM_UP_ROUNDS = 2;
    private static final int ROUNDS = 5;
    private static final String FAST_LOOKUP =
            "-Djakarta.mail.util.StreamProvider=org.eclipse.angus.mail.util.MailStreamProvider";

    /** What both applications have on their class path. Its length matters, because Jakarta Mail searches it. */
    private static final Pattern DEPENDENCY =
            Pattern.compile("(simple-java-mail|core-module|angus-|jakarta[.](mail|activation)|jmail|slf4j-api"
                    + "|throwing-function|jetbrains-|HikariCP|db-scheduler|cron-utils).*[.]jar");

    private static final List<Sender> SENDERS = List.of(LibraryPeers::sendWithLibrary, LibraryPeers::sendWithScheduler);

    private LibraryBench() {}

    /** One side of the comparison. */
    private interface Sender {
        Drain send(LibraryPeers peers, int emails) throws IOException, InterruptedException;
    }

    static void run(BenchRun run) throws IOException, ExecutionException, InterruptedException {
        try (Installation site = new Installation(run)) {
            compare(run, site, "No JVM options, after 20,000 emails", List.of(), DEFAULT_WARM_UP_ROUNDS);
            compareFirstEmails(run, site);
            compare(run, site, "StreamProvider set on both, warm", List.of(FAST_LOOKUP), run.size(WARM_UP_ROUNDS));
        }
        String baseline = System.getProperty("bench.baseline");
        if (baseline != null) {
            ReleaseComparison.run(run, Path.of(baseline));
        }
    }

    private static void compare(BenchRun run, Installation site, String title, List<String> options, int warmUpRounds)
            throws IOException, ExecutionException, InterruptedException {
        try (LibraryPeers peers = new LibraryPeers(site, site.sink.port(), options)) {
            List<List<Drain>> rounds =
                    run.inTurns(SENDERS, warmUpRounds, ROUNDS, sender -> sender.send(peers, run.size(EMAILS)));
            Drain.compare(run, title, rounds.getFirst(), "db-scheduler", rounds.getLast());
        }
    }

    private static void compareFirstEmails(BenchRun run, Installation site)
            throws IOException, ExecutionException, InterruptedException {
        List<List<Drain>> rounds = run.inTurns(SENDERS, 0, run.rounds(), sender -> {
            try (LibraryPeers peers = new LibraryPeers(site, site.sink.port(), List.of(FAST_LOOKUP))) {
                return sender.send(peers, run.size(FIRST_EMAILS));
            }
        });
        Drain.compare(
                run,
                "StreamProvider set on both, first 40,000 emails",
                rounds.getFirst(),
                "db-scheduler",
                rounds.getLast());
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
