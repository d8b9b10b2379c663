package dev.bookpost.tests.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.jdbc.MysqlServer.Product;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.File;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the packaged reservation example on real servers. Its own tests run on H2. */
@Tag("full")
@Tag("crashes")
class ReservationExampleTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void each_committed_change_gets_its_email_in_order(Product product) throws Exception {
        String url = MysqlServer.shared(product).createDatabase();
        try (MockProvider provider = new MockProvider()) {
            List<String> first = run(url, provider, """
                    reserve jazz not-an-address
                    reserve jazz ann@mail.example
                    reserve jazz bob@mail.example
                    cancel 2
                    """);
            // Flyway and Hibernate now find the outbox's tables beside the application's.
            List<String> second = run(url, provider, "cancel 2\nreserve jazz ann@mail.example\n");

            assertThat(first)
                    .containsExactly(
                            "Refused", "Reservation 2: CONFIRMED", "Reservation 3: FAILED", "Reservation 2: CANCELLED");
            assertThat(second).containsExactly("Refused", "Reservation 4: CONFIRMED");
            assertThat(subjects(provider, "ann@mail.example"))
                    .containsExactly(
                            "Subject: Reservation 2 was confirmed",
                            "Subject: Reservation 2 was cancelled",
                            "Subject: Reservation 4 was confirmed");
            assertThat(subjects(provider, "bob@mail.example")).containsExactly("Subject: Reservation 3 failed");
        }
    }

    /** Returns the application's answers, without the reasons for refusals. It sends its emails before it exits. */
    private List<String> run(String url, MockProvider provider, String commands)
            throws IOException, InterruptedException {
        File log = folder.resolve("log").toFile();
        ProcessBuilder builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                Shell.PROJECT + "/library/examples/reservations/target/reservations-example-1.jar");
        builder.environment().put("DATABASE_URL", url);
        builder.environment().put("SMTP_PORT", String.valueOf(provider.port()));
        Process process = builder.redirectErrorStream(true).redirectOutput(log).start();
        try {
            try (Writer input = process.outputWriter(UTF_8)) {
                input.write(commands);
            }
            assertThat(process.waitFor(5, TimeUnit.MINUTES) && process.exitValue() == 0)
                    .as(() -> contentOf(log, UTF_8))
                    .isTrue();
        } finally {
            process.destroyForcibly();
        }
        return contentOf(log, UTF_8)
                .lines()
                .filter(line -> line.matches("(Reservation \\d+|Refused): .*"))
                .map(line -> line.replaceFirst("^Refused.*", "Refused"))
                .toList();
    }

    private static List<String> subjects(MockProvider provider, String recipient) {
        return provider.accepted.stream()
                .filter(email -> email.recipient().equals(recipient))
                .flatMap(email -> email.source().lines())
                .filter(line -> line.startsWith("Subject: "))
                .toList();
    }
}
