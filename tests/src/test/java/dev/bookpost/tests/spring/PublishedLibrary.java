package dev.bookpost.tests.spring;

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

    static final Path REPOSITORY = Shell.PROJECT.resolve("target/dist/repository");

    private static final Path WORK = Path.of("target/published").toAbsolutePath();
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
        new Shell(WORK, Map.of())
                .run(Shell.PROJECT.resolve("bookpost").toString(), "package", "library")
                .expect(0);
        isCreated = true;
    }

    /** Builds a copy of the project, and returns its target directory. */
    static Path build(Path project, String name, String... arguments) throws IOException, InterruptedException {
        Path copy = WORK.resolve(name);
        FileSystemUtils.deleteRecursively(copy);
        FileSystemUtils.copyRecursively(project, copy);
        FileSystemUtils.deleteRecursively(copy.resolve("target"));
        Path pom = copy.resolve("pom.xml");
        String repository = "<repositories><repository><id>bookpost</id><url>%s</url></repository></repositories>"
                .formatted(REPOSITORY.toUri());
        Files.writeString(pom, Files.readString(pom).replace("</project>", repository + "</project>"));
        List<String> command = new ArrayList<>(List.of(
                "mvn",
                "-B",
                "-q",
                "--strict-checksums",
                "-f",
                pom.toString(),
                "-Dmaven.repo.local=" + LOCAL_REPOSITORY));
        command.addAll(List.of(arguments));
        SHELL.run(command.toArray(String[]::new)).expect(0);
        return copy.resolve("target");
    }
}
