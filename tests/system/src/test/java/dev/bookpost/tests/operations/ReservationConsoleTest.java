package dev.bookpost.tests.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import dev.bookpost.tests.Chromium;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.jdbc.MysqlServer;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.smtp.MockProvider;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.jooq.CloseableDSLContext;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator at the packaged reservation example's console, in a real browser and on MariaDB. */
@Tag("full")
@Tag("studio")
class ReservationConsoleTest {

    private static final String PASSWORD = "correct-horse-battery";
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @TempDir
    Path folder;

    private final String url = MysqlServer.shared(MysqlServer.Product.MARIADB).createDatabase();
    private final CloseableDSLContext db = DSL.using(url);
    private final MockProvider provider = new MockProvider();
    private Process process;
    private String site;

    @BeforeEach
    void start() throws IOException {
        int port = Ports.next();
        site = "127.0.0.1:" + port;
        File log = folder.resolve("log").toFile();
        ProcessBuilder builder = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                Shell.PROJECT + "/library/examples/reservations/target/reservations-example-1.jar",
                "--spring.profiles.active=console",
                "--server.port=" + port,
                "--bookpost.outbox.allowed-recipients=*@mail.example");
        builder.environment()
                .putAll(Map.of("DATABASE_URL", url, "OUTBOX_PASSWORD", PASSWORD, "SMTP_PORT", "" + provider.port()));
        process = builder.redirectErrorStream(true).redirectOutput(log).start();
        Eventually.within(PATIENCE, () -> {
            assertThat(process.isAlive()).as(() -> contentOf(log, UTF_8)).isTrue();
            return contentOf(log, UTF_8).contains("Started ReservationApplication");
        });
    }

    @AfterEach
    void stop() throws IOException {
        process.destroyForcibly().onExit().join();
        provider.close();
        db.close();
    }

    /** Waits until the reservation's email is in this state. */
    private void reserve(String address, String state) throws IOException {
        process.outputWriter(UTF_8).append("reserve jazz " + address + "\n").flush();
        Eventually.until(() -> count("recipient = '%s' and state %s".formatted(address, state)) == 1);
    }

    private int count(String condition) {
        return db.fetchCount(DSL.table("bookpost_email"), DSL.condition(condition));
    }

    /** The first visit answers the browser's password prompt. */
    private Chromium openConsole() {
        return new Chromium(1280, true)
                .openUrl("http://operator:" + PASSWORD + "@" + site + "/outbox/mails")
                .openUrl("http://" + site + "/outbox");
    }

    @Test
    void an_operator_retries_one_email_then_thousands_and_follows_a_captured_link() throws IOException {
        provider.answer("RCPT", "550 5.1.1 No such user");
        reserve("ann@mail.example", "= 'DEAD'");
        // Otherwise the preview may be gone before it has loaded, which the browser logs as a 404.
        CountDownLatch pageLoaded = new CountDownLatch(1);
        provider.script = (stage, argument) -> {
            pageLoaded.await();
            return null;
        };

        Chromium browser =
                openConsole().press("Emails").type("q", "ann@mail.example").enter();
        assertThat(browser.press("reservation").text()).contains("550 5.1.1 No such user", "reservation:1");
        browser.press("Unblock address and resend");
        pageLoaded.countDown();
        Eventually.until(() -> provider.recipients().contains("ann@mail.example"));

        provider.answer("RCPT", "550 5.1.1 No such user");
        reserve("bob@mail.example", "= 'DEAD'");
        provider.script = (stage, argument) -> null;
        db.execute("""
                insert into bookpost_email (id, kind, version, reference, recipient, bulk, payload, payload_bytes,
                    tracking_id, enqueued_at, due_at, state, reason, next_attempt_at, log)
                select concat(substr(id, 1, 24), 100000000000 + n.seq), kind, version, reference,
                    concat('guest', n.seq, '@mail.example'), bulk, payload, payload_bytes, uuid(), enqueued_at, due_at, state,
                    reason, next_attempt_at, log
                from bookpost_email, seq_1_to_14999 n where state = 'DEAD'""");

        browser = openConsole().press("Resend all");
        browser.save("example-bulk");
        assertThat(browser.text()).contains("Send 15,000 emails");
        Chromium resending = browser.click("button.go");
        Eventually.within(PATIENCE, () -> resending.title().startsWith("Emails"));
        assertThat(browser.text()).contains("15,000 emails will be resent.");
        Eventually.within(PATIENCE, () -> provider.accepted.size() == 15_001);
        assertThat(provider.recipients()).doesNotHaveDuplicates();

        reserve("cy@other.example", "not in ('PENDING', 'SENDING')");
        assertThat(openConsole().press("Inbox").press("Reservation 3").followInFrame("Current status"))
                .isEqualTo("Reservation 3: FAILED");
    }
}
