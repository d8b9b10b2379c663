package dev.bookpost.tests.providers;

import dev.bookpost.bootstrap.Cli;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The service in a process of its own, sending the emails of an application's outbox. */
final class SendingProcess implements AutoCloseable {
    private final ProcessBuilder command;
    private Process process;

    /** Takes settings without their prefix. Its log goes to {@code target/NAME.log}. */
    SendingProcess(String name, String databaseUrl, Map<String, String> settings) throws IOException {
        command = Cli.process("256m", "serve")
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        Path.of("target", name + ".log").toFile()));
        command.environment()
                .putAll(Map.of(
                        "AWS_EC2_METADATA_DISABLED", "true",
                        "BOOKPOST_DB_URL", databaseUrl,
                        "BOOKPOST_OUTBOX_SCHEMA", "bookpost",
                        "BOOKPOST_ROLES", "dispatcher",
                        "BOOKPOST_MAIL_FROM", "hello@shop.example"));
        settings.forEach((setting, value) -> command.environment().put("BOOKPOST_" + setting, value));
        process = command.start();
    }

    void killAndRestart() throws IOException {
        close();
        process = command.start();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
