package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.bookpost.bootstrap.Cli;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.tests.Browser;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The feed and its webhook with two real processes, concurrent bookings, rollbacks, an open transaction and kill -9. */
@Tag("slow")
class EventsAcrossProcessesTest {
    @TempDir
    Path logs;

    @AutoClose
    private final TestStudio studio = new TestStudio("events_processes", Clock.systemUTC());

    @AutoClose
    private final Inbox inbox = new Inbox();

    private final String token =
            studio.apiToken(studio.operator, "'role': 'front_desk'").token();
    private final List<UUID> rooms =
            Stream.generate(() -> studio.resource("'capacity': 1")).limit(4).toList();
    private final List<UUID> members =
            Stream.generate(() -> studio.member("Ann").member().id()).limit(4).toList();
    private final Instant tomorrow = Instant.now().truncatedTo(ChronoUnit.HOURS).plus(Duration.ofDays(1));
    private final List<Process> processes = new ArrayList<>();
    private final List<JsonNode> seen = new ArrayList<>();
    private String cursor =
            studio.operator.client().get("/api/events?cursor=latest").text("next");

    @AfterEach
    void stop() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @Test
    void a_reader_sees_each_committed_event_once_and_the_webhook_gets_each_in_order() throws Exception {
        try (EventReceiver receiver = new EventReceiver();
                Connection open = studio.pool.getConnection();
                Statement late = open.createStatement()) {
            receiver.gate = new CompletableFuture<>();
            Client doomed = start(receiver);
            open.setAutoCommit(false);
            late.execute(
                    "insert into studio_event (id, type, occurred_at) values (gen_random_uuid(), 'STUDIO_UPDATED', now())");
            book(doomed, 0, 0);
            Eventually.until(() -> !receiver.events.isEmpty());
            Client survivor = start(receiver);

            Eventually.atOnce(4, thread -> work(thread, thread % 2 == 0 ? doomed : survivor, survivor));

            // The webhook has not answered yet, and bookings and emails have not waited for it.
            Eventually.until(() -> inbox.mails().stream()
                    .anyMatch(email -> email.mail().getPlainText().contains("/bookings/")));
            open.commit();
            Eventually.until(() -> !readPage(survivor));
            assertThat(seen.getLast().path("type").asText()).isEqualTo("studio.updated");
            assertThat(seen.subList(0, seen.size() - 1).stream()
                            .map(event -> event.at("/data/bookingId").asText()))
                    .hasSizeGreaterThan(30)
                    .containsExactlyInAnyOrderElementsOf(studio.column("select id from booking"));

            recover(
                    receiver,
                    new Browser(
                            new Client(survivor.url(), studio.operator.client().token())));
            assertThat(receiver.events.stream().distinct()).containsExactlyElementsOf(seen);
            assertThat(Files.readString(logs.resolve("0")) + Files.readString(logs.resolve("1")))
                    .contains("event webhook failed")
                    .doesNotContain(
                            token,
                            EventReceiver.SECRET.substring(6),
                            receiver.url().getPath());
        }
    }

    /** Lets the killed process's lease run out, and retries a failure from the settings page. */
    private void recover(EventReceiver receiver, Browser owner) {
        receiver.status = 503;
        receiver.gate.complete(null);
        studio.db.execute("update event_webhook set leased_until = 'epoch'");
        Eventually.until(() -> owner.open("/studio/api").contains("HTTP 503"));
        assertThat(owner.open("/studio/api")).contains("Events waiting: " + seen.size(), "Retry now");
        receiver.status = 204;
        owner.send("/studio/api", "retry=1");
        Eventually.until(() -> owner.open("/studio/api").contains("Events waiting: 0"));
    }

    private boolean work(int thread, Client service, Client survivor) {
        try {
            for (int hour = 1; hour <= 15; hour++) {
                book(service, thread, hour);
                service.get("/api/events?limit=1").expect(200); // Both processes assign positions.
                readPage(survivor);
                if (thread == 1 && hour == 8) {
                    processes.getFirst().destroyForcibly();
                }
            }
        } catch (UncheckedIOException killed) {
            assertThat(service).isNotEqualTo(survivor);
        }
        return true;
    }

    /** Books a time, and then a series that writes its first date and rolls back at that time. */
    private void book(Client service, int thread, int hour) {
        String body = "{'resourceId': '%s', 'memberId': '%s', ".formatted(rooms.get(thread), members.get(thread));
        service.post("/api/bookings", body + time(hour + 7 * 24) + "}").expect(201);
        service.post("/api/series", body + time(hour) + ", 'weeks': 2}").expect(409);
    }

    private String time(int hour) {
        return "'start': '%s', 'end': '%s'"
                .formatted(tomorrow.plus(Duration.ofHours(hour)), tomorrow.plus(Duration.ofHours(hour + 1L)));
    }

    /** Returns whether the page had any events. */
    private synchronized boolean readPage(Client service) {
        Answer page = service.get("/api/events?limit=3&cursor=" + cursor).expect(200);
        cursor = page.text("next");
        return seen.addAll(page.json().path("items").valueStream().toList());
    }

    private Client start(EventReceiver receiver) throws IOException {
        int port = Ports.next();
        Client client = new Client("http://127.0.0.1:" + port, token);
        processes.add(Cli.process(
                        "256m",
                        "serve",
                        "--http-port=" + port,
                        "--public-url=" + client.url(),
                        "--db-url=" + studio.pool.getJdbcUrl(),
                        "--secret-key=a key for tests, long enough to be accepted",
                        "--smtp-host=localhost",
                        "--smtp-port=" + inbox.port(),
                        "--smtp-security=none",
                        "--smtp-user=studio",
                        "--smtp-password=secret",
                        "--mail-from=hello@studio.example",
                        "--events-webhook-url=" + receiver.url(),
                        "--events-webhook-secret=" + EventReceiver.SECRET)
                .redirectOutput(logs.resolve(String.valueOf(processes.size())).toFile())
                .start());
        Eventually.until(() -> {
            try {
                return client.get("/api/studio").status() == 200;
            } catch (UncheckedIOException starting) {
                return false;
            }
        });
        return client;
    }
}
