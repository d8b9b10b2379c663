package dev.bookpost.tests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Cli;
import dev.bookpost.domain.studio.text.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program as its commands show it. */
@Tag("slow")
class CommandLineTest {

    record Output(int code, String out, String err) {}

    @Test
    void every_wrong_setting_is_named_at_once() throws Exception {
        Output output = run(Map.of(
                "BOOKPOST_HTTP_PORT", "http", "BOOKPOST_OUTBOX_POLL", "soon", "BOOKPOST_MAIL_FROM", "studio"), "serve");
        assertThat(output.code()).isEqualTo(2);
        assertThat(output.err()).contains("BOOKPOST_HTTP_PORT", "BOOKPOST_OUTBOX_POLL", "BOOKPOST_MAIL_FROM");
    }

    @Test
    void numbers_with_which_no_mail_would_leave_are_refused() throws Exception {
        Output output = run(Map.of("BOOKPOST_OUTBOX_POLL", "PT0S", "BOOKPOST_OUTBOX_BATCH", "0",
                "BOOKPOST_HTTP_PORT", "tcp://10.0.0.1:80"), "config"); // Kubernetes makes the last one
        assertThat(output.err()).contains("BOOKPOST_OUTBOX_POLL must", "BOOKPOST_OUTBOX_BATCH must")
                .doesNotContain("HTTP_PORT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--http-port=65536", "--management-port=-1", "--smtp-port=70000"})
    void a_port_that_does_not_exist_is_refused(String port) throws Exception {
        assertThat(run(Map.of(), "config", "--embedded", port).err()).contains("must be a port").hasLineCount(1);
    }

    @Test
    void serve_refuses_what_would_be_a_demo_or_send_passwords_in_clear() throws Exception {
        Output output = run(Map.of(
                "BOOKPOST_SMTP_HOST", "relay.example", "BOOKPOST_SMTP_USER", "studio",
                "BOOKPOST_SMTP_PASSWORD", "secret", "BOOKPOST_SMTP_SECURITY", "none",
                "BOOKPOST_ROLES", "http,publisher"), "serve");
        assertThat(output.code()).isEqualTo(2);
        assertThat(output.err()).contains(
                "BOOKPOST_DB_URL is missing", "BOOKPOST_PUBLIC_URL is missing", "BOOKPOST_MAIL_FROM is missing",
                "BOOKPOST_KAFKA_BOOTSTRAP is missing",
                "would send the password in clear").doesNotContain("secret");
    }

    @Test
    void settings_come_from_the_command_line_the_environment_and_a_file(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("bookpost.properties"),
                "BOOKPOST_HTTP_PORT=1\nBOOKPOST_HTTP_HOST=file\nBOOKPOST_DATA_DIR=file\n"
                        + "BOOKPOST_SMTP_PASSWORD=secret\n");
        Output output = run(
                Map.of("BOOKPOST_HTTP_PORT", "2", "BOOKPOST_HTTP_HOST", "environment"),
                "config", "--config=" + file, "--http-port", "3");
        assertThat(output.out()).contains(
                "BOOKPOST_HTTP_PORT=3\n", "BOOKPOST_HTTP_HOST=environment\n", "BOOKPOST_DATA_DIR=file\n",
                "BOOKPOST_SMTP_PASSWORD=***\n");
        assertThat(run(Map.of("BOOKPOST_COLOUR", "red"), "config", "--embedded").err())
                .isEqualTo("bookpost: BOOKPOST_COLOUR is not a Bookpost setting and is ignored.\n");
        Output missing = run(Map.of(), "config", "--config", folder.resolve("none").toString());
        assertThat(missing.code()).isEqualTo(2);
        assertThat(missing.err()).contains("none").hasLineCount(1);
    }

    @Test
    void operators_are_made_at_the_command_line() throws Exception {
        String email = Program.newEmail();
        Map<String, String> database = Map.of("BOOKPOST_DB_URL", Program.DATABASE);
        assertThat(runProcess(database, "operator", "add", email).out()).isEqualTo(email + " is now an operator.\n");
        assertThat(Program.signIn(email).get("/api/members/me").text("role")).isEqualTo("operator");
        assertThat(run(database, "operator", "remove", email).code()).isZero();
        assertThat(Program.signIn(email).get("/api/members/me").text("role")).isEqualTo("member");
        assertThat(run(database, "operator", "remove", "nobody@mail.example").code()).isEqualTo(1);
    }

    @Test
    void mails_are_seen_and_sent_again_at_the_command_line() throws Exception {
        String email = Program.newEmail();
        Map<String, String> database = Map.of("BOOKPOST_DB_URL", Program.DATABASE);
        Program.signUp(email);
        Program.mails(email, 1);
        String line = run(database, "outbox", "list", "--recipient", email).out();
        assertThat(line).contains("SENT", "member-welcome", email);
        String id = line.substring(0, line.indexOf(' '));
        assertThat(run(database, "outbox", "show", id, "--json").out()).contains("\"lastReplyCode\" : 250");
        assertThat(run(database, "outbox", "requeue", id).err())
                .isEqualTo("bookpost: " + new Texts(Locale.ENGLISH).get("refusal.wrong-state") + "\n");
        assertThat(run(database, "outbox", "requeue").code()).isEqualTo(2);
    }

    private static Output run(Map<String, String> environment, String... arguments) {
        Cli result = Cli.run(environment, arguments);
        // Services of other tests log to the same stream.
        return new Output(result.code(), result.out(), result.err().replaceAll("(?m)^(?!bookpost: ).*\n", ""));
    }

    /** A password is on its input. */
    private static Output runProcess(Map<String, String> environment, String... arguments)
            throws IOException, InterruptedException {
        ProcessBuilder builder = Cli.process("256m", arguments).redirectErrorStream(false);
        builder.command().add(1, "-Djdk.console=java.base");
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().write("long enough\n".getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Output(process.waitFor(), out, err);
    }
}
