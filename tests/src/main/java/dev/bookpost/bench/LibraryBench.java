package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.kagkarlsson.scheduler.serializer.Serializer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** How fast the packaged library sends a backlog, compared with db-scheduler and plain Jakarta Mail. */
@NullMarked
final class LibraryBench {

    private static final int EMAILS = 10_000;
    private static final int ROUNDS = 5;
    private static final String FAST_LOOKUP =
            "-Djakarta.mail.util.StreamProvider=org.eclipse.angus.mail.util.MailStreamProvider";

    /** What both applications have on their class path. Its length matters, because Jakarta Mail searches it. */
    private static final Pattern DEPENDENCY =
            Pattern.compile("(simple-java-mail|core-module|angus-|jakarta[.](mail|activation)|jmail|slf4j-api"
                    + "|throwing-function|jetbrains-|HikariCP|db-scheduler|cron-utils).*[.]jar");

    private LibraryBench() {}

    static void run(BenchRun run) throws IOException, InterruptedException {
        try (Installation site = new Installation(run)) {
            site.sql.execute(Peers.CREATE_TASKS);
            compare(run, site, "no JVM options", List.of());
            compare(run, site, "StreamProvider set on both", List.of(FAST_LOOKUP));
        }
    }

    private static void compare(BenchRun run, Installation site, String name, List<String> options)
            throws IOException, InterruptedException {
        int emails = run.size(EMAILS);
        Process library = start("library", site, options);
        Process scheduler = start("scheduler", site, options);
        try {
            List<Double> ours = new ArrayList<>();
            List<Double> theirs = new ArrayList<>();
            for (int round = -1; round <= (run.quick() ? 1 : ROUNDS); round++) {
                run.progress(name + (round < 1 ? ": warming up" : ": round " + round));
                site.sql.fetch(
                        "select count(outbox_enqueue(?, ?, ?, ?)) from generate_series(1, ?)",
                        LibraryPeer.TO,
                        LibraryPeer.SUBJECT,
                        LibraryPeer.TEXT,
                        LibraryPeer.HTML,
                        emails);
                ours.add(drain(site, library, "email_outbox", emails));
                String task = String.join("\f", LibraryPeer.SUBJECT, LibraryPeer.TEXT, LibraryPeer.HTML);
                site.sql.execute(Peers.ADD_TASKS, Serializer.DEFAULT_JAVA_SERIALIZER.serialize(task), emails);
                theirs.add(drain(site, scheduler, "scheduled_tasks", emails));
            }
            run.report("Emails per second, " + name, ours.subList(2, ours.size()));
            run.reportRatio(
                    "Our rate / rate of db-scheduler, " + name,
                    ours.subList(2, ours.size()),
                    theirs.subList(2, theirs.size()));
        } finally {
            library.destroy();
            scheduler.destroy();
        }
    }

    private static double drain(Installation site, Process peer, String table, int emails)
            throws IOException, InterruptedException {
        site.sql.execute("vacuum analyze " + table);
        site.sql.execute("checkpoint");
        peer.outputWriter(UTF_8).append("start\n").flush();
        double rate = DrainBench.rate(site, table, emails);
        peer.outputWriter(UTF_8).append("stop\n").flush();
        return rate;
    }

    private static Process start(String peer, Installation site, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        command.addAll(options);
        command.addAll(List.of(
                "-cp",
                classPath("postgresql"),
                LibraryPeer.class.getName(),
                peer,
                site.pool.getJdbcUrl(),
                String.valueOf(site.sink.port())));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Takes the start of the name of the JDBC driver's jar. */
    static String classPath(String driver) throws IOException {
        String[] own = System.getProperty("java.class.path").split(File.pathSeparator);
        try (Stream<Path> built = Files.list(Path.of(System.getProperty("bench.library")))) {
            Path library = built.filter(file -> file.getFileName().toString().matches("bookpost-outbox-[\\d.]+[.]jar"))
                    .findAny()
                    .orElseThrow();
            Stream<String> dependencies = Stream.of(own).filter(jar -> {
                String name = Path.of(jar).getFileName().toString();
                return name.startsWith(driver) || DEPENDENCY.matcher(name).matches();
            });
            return Stream.concat(Stream.of(own[0], library.toString()), dependencies)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
