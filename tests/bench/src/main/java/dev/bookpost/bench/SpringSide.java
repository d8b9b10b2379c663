package dev.bookpost.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A {@link SpringPeer} with a database and a mail server of its own. With the outbox, it only enqueues. */
@NullMarked
final class SpringSide implements AutoCloseable {

    private static final String STARTER = "bookpost-outbox-spring-boot-starter";

    /** What one call took: microseconds, and CPU time. */
    record Call(double micros, CpuTime cpu) {}

    private final Installation site;
    private final boolean usesOutbox;
    private final Process peer;

    private SpringSide(BenchRun run, Path library, Path starter, boolean usesOutbox) throws IOException {
        this.usesOutbox = usesOutbox;
        site = new Installation(run);
        Stream<Path> spring = springJars().stream().filter(jar -> !isStarter(jar));
        String classPath = Stream.concat(Stream.of(starter), spring)
                .map(Path::toString)
                .collect(Collectors.joining(
                        File.pathSeparator, LibraryBench.classPath("postgresql", library) + File.pathSeparator, ""));
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        Optional.ofNullable(System.getProperty("bench.jvm")).ifPresent(command::add);
        command.addAll(List.of(
                "-cp",
                classPath,
                SpringPeer.class.getName(),
                "--spring.main.banner-mode=off",
                "--logging.level.root=error",
                "--spring.datasource.url=" + site.pool.getJdbcUrl(),
                "--spring.mail.host=localhost",
                "--spring.mail.port=" + site.sink.port(),
                "--spring.mail.properties.mail.host=localhost",
                "--bookpost.outbox.enabled=" + usesOutbox,
                "--bookpost.outbox.mail-sender=true",
                "--bookpost.outbox.dispatch=false"));
        peer = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    static SpringSide withOutbox(BenchRun run) throws IOException {
        return new SpringSide(run, LibraryBench.library(), starter(), true);
    }

    static SpringSide direct(BenchRun run) throws IOException {
        return new SpringSide(run, LibraryBench.library(), starter(), false);
    }

    static SpringSide withRelease(BenchRun run, Path library, Path starter) throws IOException {
        return new SpringSide(run, library, starter, true);
    }

    private static Path starter() throws IOException {
        return springJars().stream().filter(SpringSide::isStarter).findAny().orElseThrow();
    }

    private static boolean isStarter(Path jar) {
        return jar.getFileName().toString().startsWith(STARTER);
    }

    private static List<Path> springJars() throws IOException {
        try (Stream<Path> jars = Files.list(Path.of(System.getProperty("bench.spring")))) {
            return jars.sorted().toList();
        }
    }

    Call send(int emails, int size) throws IOException, InterruptedException {
        CpuTime before = CpuTime.read(peer.toHandle(), site.sql);
        peer.outputWriter(UTF_8).append(emails + " " + size + "\n").flush();
        long nanos = Long.parseLong(requireNonNull(peer.inputReader(UTF_8).readLine(), "The application has ended"));
        CpuTime cpu = CpuTime.read(peer.toHandle(), site.sql).since(before, emails);
        if (usesOutbox) {
            int queued = site.sql.execute("delete from bookpost.email_outbox");
            BenchRun.check(queued == emails, "Queued " + queued + " of " + emails + " emails");
            site.sql.execute("vacuum bookpost.email_outbox");
        } else {
            site.sink.await(emails);
        }
        return new Call(nanos / 1e3 / emails, cpu);
    }

    @Override
    public void close() {
        peer.destroy();
        peer.onExit().join();
        site.close();
    }
}
