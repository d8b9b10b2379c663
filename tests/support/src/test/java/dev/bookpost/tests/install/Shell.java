package dev.bookpost.tests.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs commands in a directory, without the Bookpost settings of the person who runs the tests. */
public record Shell(Path directory, Map<String, String> environment) {

    /** The root of the checkout. */
    public static final Path PROJECT = findProject();

    /** The exit status of a command, and its standard output and error together. */
    public record Result(int status, String output) {
        /** Asserts the exit status and returns the output. */
        public String expect(int expected) {
            assertThat(status).as("exit status after:%n%s", output).isEqualTo(expected);
            return output;
        }
    }

    private static Path findProject() {
        return Stream.iterate(Path.of("").toAbsolutePath(), Objects::nonNull, Path::getParent)
                .filter(folder -> Files.isDirectory(folder.resolve(".mvn")))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("Run the tests inside the checkout"));
    }

    /** Returns the Java files of all tests, from the project's root. The launcher's search leaves out build output. */
    public List<String> findTestSources() throws IOException, InterruptedException {
        return findSources("*/src/test/*.java");
    }

    /** The same for the main code. */
    public List<String> findMainSources() throws IOException, InterruptedException {
        return findSources("*/src/main/java/*.java");
    }

    private List<String> findSources(String pattern) throws IOException, InterruptedException {
        String find = "root=$0; source \"$root/scripts/build.sh\"; find_sources -path \"$1\" -print";
        return run("bash", "-ec", find, PROJECT.toString(), pattern)
                .expect(0)
                .lines()
                .toList();
    }

    public Result run(String... command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(directory, "output", ".log");
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("BOOKPOST_"));
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            assertThat(process.waitFor(15, TimeUnit.MINUTES))
                    .as("%s finishes", command[0])
                    .isTrue();
            return new Result(process.exitValue(), Files.readString(output));
        } finally {
            process.destroy();
        }
    }
}
