package dev.bookpost.tests.store;

import dev.bookpost.tests.TestDatabase;
import dev.bookpost.tests.jdbc.MysqlServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.assertj.core.api.Assertions;

/** An application in a JVM of its own, on this test's class path. */
public final class ApplicationProcess implements AutoCloseable {

    /** The servers that several processes can share. */
    public enum Server {
        POSTGRESQL,
        MARIADB,
        MYSQL;

        public StoreUnderTest createDatabase() {
            return new StoreUnderTest(
                    this == POSTGRESQL
                            ? TestDatabase.createEmpty("application_" + System.nanoTime())
                            : MysqlServer.shared(MysqlServer.Product.valueOf(name()))
                                    .createDatabase());
        }
    }

    private final ProcessBuilder command;
    private final Path log;
    private Process process;

    /** Starts the main class, whose only argument is the database's URL. */
    public ApplicationProcess(Class<?> main, int heapMegabytes, StoreUnderTest database, Path log) throws IOException {
        this.log = log;
        command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + heapMegabytes + "m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName(),
                        database.url)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        process = command.start();
    }

    public void killAndRestart() throws IOException {
        close();
        process = command.start();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public String log() {
        return Assertions.contentOf(log.toFile(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
