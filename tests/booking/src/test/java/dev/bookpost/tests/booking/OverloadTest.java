package dev.bookpost.tests.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.bootstrap.Bookpost;
import dev.bookpost.bootstrap.Inbox;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.Program;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The whole service, while more bookings wait for a lock than it has database connections. */
@Tag("slow")
class OverloadTest {

    @AutoClose
    private final TestStudio studio = new TestStudio("overload", Clock.systemUTC(), 1_000);

    @AutoClose
    private final Inbox inbox = new Inbox();

    @Test
    void pages_load_staff_cancel_a_class_and_emails_are_sent() {
        try (Bookpost service =
                        Program.start(studio.pool.getJdbcUrl(), inbox, settings -> settings.throttleFactor = 100);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            overload("http://127.0.0.1:" + service.httpPort(), threads);
        }
    }

    private void overload(String url, ExecutorService threads) {
        Person ann = studio.member("Ann");
        Client stuck = new Client(url, ann.client().token());
        Client owner = new Client(url, studio.operator.client().token());
        String cancelled = addResource();
        book(studio.member("Ben").client(), cancelled).expect(201);
        List<String> resources = Stream.generate(this::addResource).limit(12).toList();

        studio.db.transaction(transaction -> {
            transaction.dsl().fetch("select 1 from member where email = ? for no key update", ann.email());
            List<CompletableFuture<Answer>> rush = resources.stream()
                    .map(id -> CompletableFuture.supplyAsync(() -> book(stuck, id), threads))
                    .toList();
            Eventually.until(() -> waitingForLock() >= 6);

            owner.get("/timetable").expect(200);
            owner.post(
                            "/api/resources/" + cancelled + "/cancel",
                            Program.slot(10).replace("}", ", 'reason': 'Flooded'}"))
                    .expect(200);
            Eventually.until(() -> inbox.mails().stream()
                    .anyMatch(caught -> caught.mail().getPlainText().contains("Flooded")));
            assertThat(waitingForLock()).isLessThanOrEqualTo(6);

            Answer first = (Answer) CompletableFuture.anyOf(rush.toArray(CompletableFuture<?>[]::new))
                    .join();
            assertThat(first.expect(503).header("Retry-After")).isEqualTo("5");
        });
    }

    private String addResource() {
        return studio.resource("'capacity': 2").toString();
    }

    private static Answer book(Client member, String resource) {
        return member.post("/api/bookings", Program.booking(resource, Program.slot(10)));
    }

    private int waitingForLock() {
        return studio.db
                .fetch(
                        "select pid from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
                .size();
    }
}
