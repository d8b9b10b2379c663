package dev.bookpost.tests.spring.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.http.MockEndpoint;
import dev.bookpost.tests.jdbc.SilentProxy;
import dev.bookpost.tests.jdbc.Sql;
import dev.bookpost.tests.network.Ports;
import dev.bookpost.tests.spring.job.CloseTimer;
import dev.bookpost.tests.spring.job.Newsletter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A batch job with the packaged starter sends its emails or reports them. The tests also print how long it takes to close. */
@Tag("full")
@Tag("setups")
class PackagedJobExitTest extends PackagedJobFixture {
    private static final String LONG_WAIT = "bookpost.outbox.shutdown-wait=5m";

    private final Sql database = Sql.emptyDatabase();
    private String databaseUrl = database.url();

    @AutoClose
    private MockEndpoint webhook;

    @BeforeEach
    void prepare() throws IOException, InterruptedException {
        webhook = new MockEndpoint(number -> "ok");
        resolve(NEWEST, "jdbc");
    }

    private String runJob(String name, int smtpPort, String... settings) throws IOException, InterruptedException {
        String log = run(
                true,
                List.of(
                        QUEUE,
                        "spring.datasource.url=" + databaseUrl,
                        "spring.mail.host=127.0.0.1",
                        "spring.mail.port=" + smtpPort,
                        "bookpost.outbox.alert-webhook-url=" + webhook.url(),
                        "spring.main.sources=" + Newsletter.class.getName() + "," + CloseTimer.class.getName()),
                settings);
        log.lines()
                .filter(line -> line.startsWith("Closing: ") || line.contains(" - Shutdown "))
                .forEach(line -> System.out.println("[" + name + "] " + line));
        return log;
    }

    private void slowDownServer() {
        server.script = (stage, argument) -> {
            Thread.sleep(stage.equals("DOT") ? 1_000 : 0); // the server takes a second for each email
            return null;
        };
    }

    @Test
    void by_default_a_job_waits_until_a_slow_server_has_taken_its_emails() throws IOException, InterruptedException {
        slowDownServer();

        String log = runJob("slow server, default wait", server.port(), "job.emails=100");

        assertThat(server.accepted).as(log).hasSize(100);
        assertThat(webhook.requests).isEmpty();
    }

    @Test
    void emails_that_a_slow_server_has_not_taken_within_the_limit_are_reported()
            throws IOException, InterruptedException {
        slowDownServer();

        String log = runJob("slow server", server.port(), "job.emails=200", "bookpost.outbox.shutdown-wait=10s");

        int left = 200 - server.accepted.size();
        assertThat(webhook.requests)
                .as(log)
                .singleElement()
                .asString()
                .contains("Unsent emails: " + left + ".", "shutdown-wait");
        assertThat(log).contains(left + " emails are still queued");
    }

    @Test
    void a_brief_421_before_the_message_is_outlasted() throws IOException, InterruptedException {
        failForOneSecondAt("GREETING");

        String log = runJob("421 at the greeting", server.port(), "job.emails=20", LONG_WAIT);

        assertThat(server.accepted).as(log).hasSize(20);
        assertThat(webhook.requests).isEmpty();
    }

    @Test
    void emails_that_a_brief_421_after_the_message_has_deferred_are_reported()
            throws IOException, InterruptedException {
        failForOneSecondAt("DOT");

        String log = runJob("421 after the message", server.port(), "job.emails=20", LONG_WAIT);

        assertThat(webhook.requests)
                .as(log)
                .singleElement()
                .asString()
                .contains(" emails: " + (20 - server.accepted.size()) + ".");
    }

    private void failForOneSecondAt(String failingStage) {
        CompletableFuture<Boolean> recovery = new CompletableFuture<>();
        server.script = (stage, argument) -> stage.equals(failingStage)
                        && !recovery.completeOnTimeout(true, 1, TimeUnit.SECONDS)
                                .isDone()
                ? "421 4.3.0 Temporary system problem"
                : null;
    }

    @Test
    void an_unreachable_server_is_reported_once() throws IOException, InterruptedException {
        String log = runJob("no mail server", Ports.next(), "job.emails=1", LONG_WAIT);

        assertThat(webhook.requests).as(log).singleElement().asString().contains("unreachable. Queued emails: 1.");
    }

    @Test
    void an_idle_job_does_not_wait_for_a_database_that_has_stopped() throws Exception {
        Path hold = Files.createFile(folder.resolve("hold"));
        FutureTask<String> job = new FutureTask<>(
                () -> runJob("database stopped", server.port(), "job.emails=0", "job.hold=" + hold, LONG_WAIT));
        try (SilentProxy proxy = new SilentProxy(database.url())) {
            databaseUrl = proxy.url();
            Thread.ofPlatform().start(job);
            Eventually.within(Duration.ofMinutes(3), this::hasRenewedHeartbeat);
        } finally {
            Files.delete(hold);
        }

        assertThat(job.get()).contains("closes without waiting").doesNotContain("at shutdown");
        assertThat(webhook.requests).isEmpty();
    }

    /** By then, its first poll has found no work. */
    private boolean hasRenewedHeartbeat() {
        return database.count("pg_tables where tablename = 'outbox_dispatcher'") > 0
                && database.count("bookpost.outbox_dispatcher where seen_at > relay_since + interval '5 seconds'") > 0;
    }
}
