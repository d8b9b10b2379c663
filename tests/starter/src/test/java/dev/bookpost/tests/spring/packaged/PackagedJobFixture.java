package dev.bookpost.tests.spring.packaged;

import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.smtp.MockProvider;
import dev.bookpost.tests.spring.job.Job;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Runs {@link Job} in a JVM of its own, with the packaged starter. */
abstract class PackagedJobFixture {

    static final String OLDEST = "3.2.12";
    static final String NEWEST = "4.2.1";
    static final String QUEUE = "bookpost.outbox.mail-sender=true";

    @TempDir
    Path folder;

    @AutoClose
    final MockProvider server = new MockProvider();

    List<Path> jars;

    @BeforeAll
    static void publish() throws IOException, InterruptedException {
        PublishedLibrary.create();
    }

    void resolve(String boot, String profiles) throws IOException, InterruptedException {
        Path target = PublishedLibrary.build(
                Path.of("src/test/resources/job"),
                "job",
                "dependency:copy-dependencies",
                "-Dboot.version=" + boot,
                "-P" + profiles.replace(' ', ','));
        try (Stream<Path> found = Files.list(target.resolve("dependency"))) {
            jars = found.toList();
        }
        String job = Job.class.getPackageName().replace('.', '/');
        FileSystemUtils.copyRecursively(Path.of("target/test-classes", job), folder.resolve(job));
    }

    String run(boolean withStarter, List<String> setup, String... more) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(Job.class.getName()));
        Stream.concat(setup.stream(), Stream.of(more)).forEach(property -> arguments.add("--" + property));
        return runJava(withStarter, arguments);
    }

    /** The first argument is a main class or a source file. */
    String runJava(boolean withStarter, List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                Stream.concat(Stream.of(folder), jars.stream())
                        .filter(jar ->
                                withStarter || !jar.getFileName().toString().startsWith("bookpost"))
                        .map(Path::toString)
                        .collect(Collectors.joining(File.pathSeparator))));
        command.addAll(arguments);
        return new Shell(folder, Map.of("LIQUIBASE_ANALYTICS_ENABLED", "false"))
                .run(command.toArray(String[]::new))
                .expect(0);
    }
}
