package dev.bookpost.tests.booking;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/** A {@code serve} process with its scheduled jobs and the real clock. */
final class ServiceProcess implements AutoCloseable {
    private final int port = Ports.next();
    private final Process process;

    /** Returns once the process answers requests. Its output goes to this test's log. */
    ServiceProcess(String classPath, String databaseUrl, Inbox inbox) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-BytecodeVerificationRemote", // as in the tests' own JVMs
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                "dev.bookpost.bootstrap.Main",
                "serve",
                "--db-url=" + databaseUrl,
                "--http-port=" + port,
                "--public-url=http://localhost:" + port,
                "--smtp-host=localhost",
                "--smtp-security=none",
                "--smtp-port=" + inbox.port(),
                "--smtp-user=studio",
                "--mail-from=studio@hangang.example",
                "--throttle-factor=10000");
        builder.environment().keySet().removeIf(name -> name.startsWith("BOOKPOST_"));
        builder.environment().put("BOOKPOST_SECRET_KEY", "a key for tests, long enough to be accepted");
        builder.environment().put("BOOKPOST_SMTP_PASSWORD", "secret");
        process = builder.redirectErrorStream(true).start();
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> {
            process.inputReader(UTF_8).lines().forEach(line -> {
                System.out.println(port + " " + line);
                if (line.matches("Bookpost +at .*")) {
                    started.complete(true);
                }
            });
            started.complete(false);
        });
        assertThat(started.join()).as("serve has started").isTrue();
    }

    Client as(String token) {
        return new Client("http://127.0.0.1:" + port, token);
    }

    @Override
    public void close() {
        process.toHandle().destroyForcibly();
        process.onExit().join();
    }
}
