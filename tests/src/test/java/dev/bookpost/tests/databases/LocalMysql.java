package dev.bookpost.tests.databases;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** Runs the system's MariaDB or MySQL as a child process, on a temporary directory and a loopback port. */
final class LocalMysql implements AutoCloseable {

    private final Path directory;
    private final int port;
    private final List<String> command = new ArrayList<>();
    private Process process;

    /** Takes the name or the path of the server's program. */
    LocalMysql(MysqlServer.Product product, String program, List<String> options) {
        Path server = find(program)
                .orElseThrow(
                        () -> new IllegalStateException(program + " is not installed. Install it, start Docker, or set"
                                + " -Dtest." + product.label() + " to its path or to a JDBC URL. See CONTRIBUTING.md"));
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
            directory = Files.createTempDirectory("bookpost-" + product.label());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        command.addAll(List.of(
                server.toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + directory.resolve("data"),
                "--socket=" + directory.resolve("socket"),
                "--bind-address=127.0.0.1",
                "--port=" + port));
        command.addAll(options);
        if (product == MysqlServer.Product.MYSQL) {
            initialize(Stream.concat(command.stream(), Stream.of("--initialize-insecure"))
                    .toList());
            command.add("--mysqlx=off");
        } else {
            initialize(List.of(
                    find("mariadb-install-db").orElseThrow().toString(),
                    "--no-defaults",
                    "--datadir=" + directory.resolve("data"),
                    "--auth-root-authentication-method=normal",
                    "--skip-test-db"));
        }
        process = start(command);
    }

    private static Optional<Path> find(String program) {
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

    int port() {
        return port;
    }

    void requireAlive() {
        if (!process.isAlive()) {
            throw failure();
        }
    }

    private IllegalStateException failure() {
        return new IllegalStateException("The database did not start. See " + directory.resolve("log"));
    }

    void killAndRestart() {
        process.destroyForcibly().onExit().join();
        process = start(command);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        FileSystemUtils.deleteRecursively(directory.toFile());
    }
}
