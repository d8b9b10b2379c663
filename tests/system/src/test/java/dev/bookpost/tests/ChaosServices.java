package dev.bookpost.tests;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Two processes of the service, side by side. */
final class ChaosServices implements AutoCloseable {

    private final ProcessBuilder[] commands = new ProcessBuilder[2];
    private final Process[] processes = new Process[2];
    private final String[] urls = new String[2];

    ChaosServices(String roles, String databaseUrl, int relayPort, String kafka) throws IOException {
        for (int i = 0; i < processes.length; i++) {
            String port = String.valueOf(Ports.next());
            urls[i] = "http://127.0.0.1:" + port;
            commands[i] = Cli.process("256m", "serve").redirectOutput(Path.of("target", "chaos-" + port + ".log").toFile());
            commands[i].environment().putAll(Map.ofEntries(
                    Map.entry("BOOKPOST_ROLES", roles), Map.entry("BOOKPOST_HTTP_PORT", port),
                    Map.entry("BOOKPOST_PUBLIC_URL", urls[i]), Map.entry("BOOKPOST_DB_URL", databaseUrl),
                    Map.entry("BOOKPOST_SMTP_HOST", "127.0.0.1"), Map.entry("BOOKPOST_SMTP_PORT", "" + relayPort),
                    Map.entry("BOOKPOST_SMTP_SECURITY", "none"), Map.entry("BOOKPOST_KAFKA_BOOTSTRAP", kafka),
                    Map.entry("BOOKPOST_MAIL_FROM", "studio@hangang.example"),
                    Map.entry("BOOKPOST_REQUIRE_CONFIRMED_EMAIL", "false"),
                    Map.entry("BOOKPOST_SECRET_KEY", "a key for tests, long enough to be accepted"),
                    Map.entry("BOOKPOST_THROTTLE_FACTOR", "1000"),
                    // Short, or each lost mail would take a minute.
                    Map.entry("BOOKPOST_OUTBOX_SEND_DEADLINE", "PT2S"), Map.entry("BOOKPOST_OUTBOX_LEASE", "PT13S"),
                    Map.entry("BOOKPOST_OUTBOX_RETRY_DELAY", "PT1S")));
            processes[i] = commands[i].start();
        }
    }

    Client client(int service, String token) {
        return new Client(urls[service], token);
    }

    /** In the middle of whatever it does. */
    void kill(int service) throws IOException {
        processes[service].destroyForcibly().onExit().join();
        processes[service] = commands[service].start();
    }

    /**
     * A process exits if the database crashes during its startup, and a service manager then starts it again. One that
     * exits after it was ready stays down, because that would be a bug.
     */
    void retryFailedStarts() {
        try {
            for (int i = 0; i < processes.length; i++) {
                if (!processes[i].isAlive() && !wasReady(i)) {
                    processes[i] = commands[i].start();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean wasReady(int service) throws IOException {
        Path log = commands[service].redirectOutput().file().toPath();
        return Files.readAllLines(log).stream().anyMatch(line -> line.matches("Bookpost +at .*"));
    }

    /** Until the next freeze, as a container that is moved. */
    void freeze(int service) throws IOException, InterruptedException {
        resume();
        signal("-STOP", processes[service]);
    }

    void resume() throws IOException, InterruptedException {
        for (Process process : processes) {
            signal("-CONT", process);
        }
    }

    private static void signal(String signal, Process process) throws IOException, InterruptedException {
        new ProcessBuilder("kill", signal, String.valueOf(process.pid())).start().waitFor();
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.destroyForcibly().onExit().join();
        }
    }
}
