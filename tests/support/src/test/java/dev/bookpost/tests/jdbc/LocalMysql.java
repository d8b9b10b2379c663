package dev.bookpost.tests.jdbc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jooq.SQLDialect;
import org.jspecify.annotations.NullMarked;

/** Runs the system's MariaDB or MySQL as a child process, on a temporary directory and a loopback port. */
@NullMarked
public final class LocalMysql implements AutoCloseable {

    private final Path directory;
    private final int port;
    private final List<String> command = new ArrayList<>();
    private Process process;

    /** Returns before the server accepts connections. */
    public LocalMysql(SQLDialect product, Path server, List<String> options) {
        this(product, server, options, Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** Creates its directory in this folder. */
    LocalMysql(SQLDialect product, Path server, List<String> options, Path parent) {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
            directory = Files.createTempDirectory(
                    parent, "bookpost-" + product.name().toLowerCase(Locale.ROOT));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        command.addAll(List.of(
                server.toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + directory.resolve("data"),
                "--tmpdir=" + directory, // a starting server deletes all temporary tables that it finds there
                "--socket=" + directory.resolve("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + port));
        command.addAll(options);
        if (product == SQLDialect.MYSQL) {
            initialize(Stream.concat(command.stream(), Stream.of("--initialize-insecure"))
                    .toList());
            command.add("--mysqlx=off");
        } else {
            initialize(List.of(
                    find("mariadb-install-db").orElseThrow().toString(),
                    "--no-defaults",
                    "--datadir=" + directory.resolve("data"),
                    "--tmpdir=" + directory,
                    "--auth-root-authentication-method=normal",
                    "--skip-test-db"));
        }
        process = start(command);
    }

    /** Takes the name or the path of a program. */
    public static Optional<Path> find(String program) {
        return Stream.of((System.getenv("PATH") + ":/usr/sbin:/usr/libexec").split(":"))
                .map(folder -> Path.of(folder).resolve(program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    private void initialize(List<String> installer) {
        if (start(installer).onExit().join().exitValue() != 0) {
            throw failure();
        }
    }

    private Process start(List<String> program) {
        try {
            return new ProcessBuilder(program)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("log").toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return port;
    }

    public void requireAlive() {
        if (!process.isAlive()) {
            throw failure();
        }
    }

    private IllegalStateException failure() {
        return new IllegalStateException("The database did not start. See " + directory.resolve("log"));
    }

    public void killAndRestart() {
        process.destroyForcibly().onExit().join();
        process = start(command);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
