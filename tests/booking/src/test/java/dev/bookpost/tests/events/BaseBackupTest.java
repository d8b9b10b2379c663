package dev.bookpost.tests.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.bootstrap.TestService;
import dev.bookpost.db.LocalPostgres;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.install.Shell;
import dev.bookpost.tests.network.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A site that follows the API guide, while PostgreSQL is recovered from a base backup without Bookpost's knowledge. */
@Tag("slow")
class BaseBackupTest {

    @TempDir
    Path directory;

    @AutoClose
    private final Inbox inbox = new Inbox();

    private final Client visitor = new Client("http://127.0.0.1:" + Ports.next(), null);

    @Test
    @SuppressWarnings("try") // The services are used only through their port.
    void a_site_that_reads_the_feed_after_each_post_has_an_exact_copy() throws Exception {
        try (EventReceiver receiver = new EventReceiver()) {
            Client site;
            FeedCopy copy;
            String kept;
            String lost;
            try (LocalPostgres original = database("original");
                    Bookpost _ = serve(original, receiver)) {
                site = siteToken();
                site.post("/api/resources", "{'name': 'Room'}").expect(201);
                copy = new FeedCopy(site);
                kept = book(site, 10);
                catchUpAfterPost(receiver, kept, copy);
                takeBaseBackup(original);
                site.post("/api/bookings/" + kept + "/cancel", "").expect(200);
                lost = book(site, 11);
                catchUpAfterPost(receiver, lost, copy);
            }
            try (LocalPostgres recovered = database("backup");
                    Bookpost _ = serve(recovered, receiver)) {
                site.get("/api/bookings/" + lost).expect(404);
                assertThat(site.get("/api/bookings/" + kept).text("status")).isEqualTo("CONFIRMED");
                book(site, 12); // These two events take the positions of the lost ones.
                catchUpAfterPost(receiver, book(site, 13), copy);
                assertThat(receiver.events)
                        .as("the POSTs alone do not show the recovery")
                        .noneMatch(event -> event.path("type").asText().equals("studio.updated"));
            }
        }
    }

    private static void catchUpAfterPost(EventReceiver receiver, String booking, FeedCopy copy) {
        Eventually.until(() -> receiver.events.toString().contains(booking));
        copy.catchUp();
        copy.assertExact(Instant.now(), "after a POST");
    }

    /** Uses PostgreSQL's low-level backup functions, because the embedded server comes without pg_basebackup. */
    private void takeBaseBackup(LocalPostgres server) throws Exception {
        Shell shell = new Shell(directory, Map.of());
        try (Connection connection = DriverManager.getConnection(url(server))) {
            DSLContext db = DSL.using(connection);
            db.fetch("select pg_backup_start('test', true)");
            shell.run("cp", "-a", "original", "backup").expect(0);
            String label = db.fetchSingle("select labelfile from pg_backup_stop(false)")
                    .get(0, String.class);
            shell.run("cp", "-a", "original/pg_wal", "backup/").expect(0);
            Files.setOwner(
                    Files.writeString(directory.resolve("backup/backup_label"), label),
                    Files.getOwner(directory.resolve("backup")));
            Files.delete(directory.resolve("backup/postmaster.pid"));
        }
    }

    private LocalPostgres database(String name) throws IOException {
        return LocalPostgres.durable(directory.resolve(name), directory, "secret");
    }

    private static String url(LocalPostgres server) {
        return server.url("postgres") + "&password=secret";
    }

    private Bookpost serve(LocalPostgres server, EventReceiver receiver) {
        return Program.start(url(server), inbox, settings -> {
            TestService.setEventWebhook(settings, receiver.url(), EventReceiver.SECRET);
            settings.httpPort = URI.create(visitor.url()).getPort();
            settings.adminEmail = new EmailAddress("site@studio.example");
            settings.adminPassword = TestStudio.PASSWORD;
        });
    }

    private Client siteToken() {
        String session = visitor.post("/api/sessions", "{'email': 'site@studio.example', 'password': 'long enough'}")
                .text("token");
        return new Client(
                visitor.url(),
                new Client(visitor.url(), session)
                        .post("/api/tokens", "{'name': 'Site', 'role': 'operator', 'password': 'long enough'}")
                        .text("token"));
    }

    private static String book(Client site, int hour) {
        Instant start = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(48L + hour));
        String room = site.get("/api/resources").json().at("/items/0/id").asText();
        return site.post(
                        "/api/bookings",
                        "{'resourceId': '%s', 'start': '%s', 'end': '%s'}"
                                .formatted(room, start, start.plusSeconds(3_600)))
                .expect(201)
                .text("id");
    }
}
