package dev.bookpost.tests.spring.packaged;

import dev.bookpost.tests.install.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.util.FileSystemUtils;

/** The output of {@code ./bookpost package library}, and Maven builds that can get Bookpost from nowhere else. */
final class PublishedLibrary {

    /** Test JVMs run at the same time, so each builds its own copy. */
    private static final Path WORK =
            Path.of("target/published", System.getProperty("fork", "")).toAbsolutePath();

    static final Path REPOSITORY = WORK.resolve("checkout/target/dist/repository");

    private static final Path LOCAL_REPOSITORY = WORK.resolve("local-repository");
    private static final Shell SHELL = new Shell(
            WORK, Map.of("JAVA_HOME", System.getProperty("java.home"), "MAVEN_OPTS", "-XX:TieredStopAtLevel=1"));

    private static boolean isCreated;

    private PublishedLibrary() {}

    static synchronized void create() throws IOException, InterruptedException {
        Files.createDirectories(WORK);
        if (isCreated) {
            return;
        }
        FileSystemUtils.deleteRecursively(LOCAL_REPOSITORY.resolve("dev/bookpost"));
        copyCheckout(WORK.resolve("checkout"));
        SHELL.run(WORK + "/checkout/bookpost", "package", "library").expect(0);
        isCreated = true;
    }

    static void copyCheckout(Path copy) throws IOException, InterruptedException {
        String script = "root=$0; source \"$root/scripts/build.sh\"; copy_sources \"$1\"";
        SHELL.run("bash", "-ec", script, Shell.PROJECT.toString(), copy.toString())
                .expect(0);
    }

    /** Builds a copy of the project, and returns its target directory. */
    static Path build(Path project, String name, String... arguments) throws IOException, InterruptedException {
        return build(REPOSITORY, LOCAL_REPOSITORY, project, name, arguments);
    }

    static Path build(Path published, Path localRepository, Path project, String name, String... arguments)
            throws IOException, InterruptedException {
        Path copy = WORK.resolve(name);
        FileSystemUtils.deleteRecursively(copy);
        FileSystemUtils.copyRecursively(project, copy);
        FileSystemUtils.deleteRecursively(copy.resolve("target"));
        Path pom = copy.resolve("pom.xml");
        String repository = "<repositories><repository><id>bookpost</id><url>%s</url></repository></repositories>"
                .formatted(published.toUri());
        Files.writeString(pom, Files.readString(pom).replace("</project>", repository + "</project>"));
        List<String> command = new ArrayList<>(List.of(
                "mvn",
                "-B",
                "-q",
                "--strict-checksums",
                "-f",
                pom.toString(),
                "-Dmaven.repo.local=" + localRepository));
        command.addAll(List.of(arguments));
        SHELL.run(command.toArray(String[]::new)).expect(0);
        return copy.resolve("target");
    }
}
