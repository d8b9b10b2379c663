package dev.bookpost.tests.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.outbox.JdbcMailOutbox;
import dev.bookpost.outbox.MailOutbox;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.providers.StandIn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;

/** An application fills its small heap again and again while its outbox is sending. */
@Tag("full")
@Tag("crashes")
class OutOfMemoryHostTest extends HostApplication {

    private static final int EMAILS = 600;

    @TempDir
    Path folder;

    @Test
    void sending_over_smtp_resumes() throws IOException {
        assertResumes("smtp://127.0.0.1:" + provider.port() + "?security=none");
    }

    @Test
    void sending_through_an_api_resumes() throws IOException {
        try (StandIn resend = StandIn.of("resend")) {
            assertResumes(resend.url());
        }
    }

    private void assertResumes(String url) throws IOException {
        Path log = folder.resolve("log");
        Process host = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Host.class.getName(),
                        DATABASE_URL,
                        url)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            sendOne(); // a class that fails to initialise stays unusable, so the host is warmed up first
            db.execute(
                    "select bookpost.outbox_enqueue(i || '@mail.example', 'Hi', 'Hi') from generate_series(1, ?) i",
                    EMAILS);
            host.getOutputStream().write(1);
            host.getOutputStream().flush();
            Eventually.within(
                    Duration.ofMinutes(10), () -> !host.isAlive() || read(log).contains("Host: "));
            sendOne();

            assertThat(read(log)).contains("Host: running, and has lost []");
            Eventually.within(
                    Duration.ofMinutes(4),
                    () -> db.fetchCount(db.selectOne().from("bookpost.email").where("state = 'SENT'")) == EMAILS + 2);
        } catch (AssertionError e) {
            String unsent = db.fetch(
                            "select id, state, attempt_count, reason, log from bookpost.email where state <> 'SENT'")
                    .formatCSV();
            throw new AssertionError(read(log) + unsent, e);
        } finally {
            host.destroyForcibly();
        }
    }

    private void sendOne() {
        UUID id = commit(welcome(ANN));
        Eventually.within(Duration.ofMinutes(2), () -> state(id) == MailState.SENT);
    }

    private static String read(Path log) {
        try {
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes the URLs of the database and the provider. One byte of input makes it fill the heap. */
    static final class Host {

        private static Object[] held;

        private Host() {}

        public static void main(String[] arguments) throws IOException {
            PGSimpleDataSource database = new PGSimpleDataSource(); // a pool's own threads could die too
            database.setUrl(arguments[0]);
            try (JdbcMailOutbox outbox = MailOutbox.builder(database)
                    .skipMigrations()
                    .url(arguments[1])
                    .from("hello@shop.example")
                    .lease(Duration.ofSeconds(18))
                    .alerts(message -> {})
                    .listener(event -> {})
                    .open()) {
                System.in.read();
                // The other threads come and go. That every email is sent afterwards shows that they still do.
                List<Thread> own = Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().matches("outbox|housekeeping-timer"))
                        .toList();
                for (int round = 0; round < 5; round++) {
                    awaitProgress(outbox);
                    exhaustHeap();
                }
                List<Thread> lost =
                        own.stream().filter(thread -> !thread.isAlive()).toList();
                // One write: printf makes several, and a log line could land between them.
                System.out.println("Host: " + (outbox.isRunning() ? "running" : "stopped") + ", and has lost " + lost);
                System.in.read();
            }
        }

        /** Waits until the outbox is sending again, so that the next shortage hits emails in flight. */
        private static void awaitProgress(JdbcMailOutbox outbox) {
            int before = outbox.stats().due();
            outbox.wakeUp();
            Eventually.within(
                    Duration.ofMinutes(5), () -> before == 0 || outbox.stats().due() < before);
        }

        /** Takes whatever other threads free, until even the smallest allocation has failed several times. */
        private static void exhaustHeap() {
            int size = 1 << 16;
            for (int failures = 0; failures < 12; ) {
                try {
                    Object[] more = new Object[size];
                    more[0] = held;
                    held = more;
                } catch (OutOfMemoryError e) {
                    size = Math.max(1, size / 8);
                    failures++;
                }
            }
            held = null;
        }
    }
}
