package dev.bookpost.tests.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.compatibility.PackagedJars;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/** Processes of {@link Worker} on the packaged library, without our own jOOQ, Flyway or PostgreSQL driver. */
final class Workers implements AutoCloseable {

    private static final Pattern NEEDED =
            Pattern.compile("(HikariCP|slf4j-api|logback-|h2-|mariadb-java|mysql-connector"
                    + "|simple-java-mail|core-module|angus-|jakarta\\.(mail|activation)-api).*\\.jar");

    private final List<Process> processes = new ArrayList<>();
    private final Path folder;
    private final List<String> command;

    Workers(String url, Path folder, int count, Duration lease) throws IOException {
        this.folder = folder;
        String worker = Worker.class.getName().replace('.', '/') + ".class";
        Files.createDirectories(folder.resolve(worker).getParent());
        try (InputStream code = Worker.class.getResourceAsStream("/" + worker)) {
            Files.copy(code, folder.resolve(worker));
        }
        Files.writeString(folder.resolve("logback.xml"), """
                <configuration>
                  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%level %logger{0} %message%n</pattern></encoder>
                  </appender>
                  <root level="WARN"><appender-ref ref="out"/></root>
                </configuration>""");
        Files.createFile(folder.resolve("sent"));
        Stream<Path> dependencies = Stream.of(
                        System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(jar -> NEEDED.matcher(jar.getFileName().toString()).matches());
        String classPath = Stream.concat(Stream.of(folder, PackagedJars.of("outbox")), dependencies)
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        command = List.of(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                Worker.class.getName(),
                url,
                folder.resolve("sent").toString(),
                lease.toString());
        for (int number = 0; number < count; number++) {
            processes.add(start());
        }
    }

    static void assertRunsQuietly(String url, Path folder) throws IOException {
        try (Workers one = new Workers(url, folder, 1, Duration.ofMinutes(1))) {
            one.awaitStart();
            assertThat(one.log().lines())
                    .allMatch(line -> line.contains("newer than the version Flyway has been verified with"));
        }
    }

    private Process start() throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }

    /** Waits until each has sent the email that it enqueues when it starts. */
    void awaitStart() {
        Eventually.within(Duration.ofMinutes(2), () -> {
            assertThat(processes).as(this::log).allMatch(Process::isAlive);
            return sent().size() >= processes.size();
        });
    }

    void killAndRestart(int number) throws IOException {
        processes.get(number).destroyForcibly().onExit().join();
        processes.set(number, start());
    }

    /** Returns the kind and recipient of every send, in order. */
    List<String> sent() {
        return Assertions.linesOf(folder.resolve("sent"), UTF_8);
    }

    String log() {
        return Assertions.contentOf(folder.resolve("log").toFile(), UTF_8);
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
