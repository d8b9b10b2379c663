package dev.bookpost.tests.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.tests.Client;
import dev.bookpost.tests.Client.Answer;
import dev.bookpost.tests.Eventually;
import dev.bookpost.tests.booking.TestStudio;
import dev.bookpost.tests.booking.TestStudio.Person;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Requests that arrive while another transaction holds a member's row. */
class ConcurrentRequestsTest {
    @AutoClose
    private static final TestStudio STUDIO = new TestStudio("concurrent_requests");

    @AutoClose
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    private final Person kim = STUDIO.member("Kim");
    private final UUID kimId = kim.member().id();

    @Test
    void a_retry_that_overlaps_its_first_request_is_marked_as_a_replay() {
        String body =
                TestStudio.request(STUDIO.resource("'capacity': 1"), 33, 34).replace('\'', '"');
        Supplier<Answer> book = () -> Client.send(kim.client()
                .request("/api/bookings")
                .header("Idempotency-Key", "order-1")
                .POST(BodyPublishers.ofString(body)));

        List<CompletableFuture<Answer>> requests = whileKimIsLocked(() -> {
            var both =
                    List.of(CompletableFuture.supplyAsync(book, threads), CompletableFuture.supplyAsync(book, threads));
            Eventually.until(ConcurrentRequestsTest::isAnyWaitingForLock);
            return both;
        });

        List<Answer> answers =
                requests.stream().map(request -> request.join().expect(201)).toList();
        assertThat(answers)
                .extracting(answer -> answer.header("Idempotency-Replayed"))
                .containsExactlyInAnyOrder("", "true");
        assertThat(answers)
                .extracting(answer -> answer.header("Location"))
                .containsOnly("bookings/" + answers.getFirst().text("id"));
        assertThat(answers).extracting(answer -> answer.header("ETag")).containsOnly("\"0\"");
    }

    @Test
    void staff_read_a_member_without_waiting() {
        assertDoesNotWait(
                () -> STUDIO.operator.client().get("/api/members/" + kimId).expect(200));
    }

    @Test
    void a_token_checks_a_members_role_without_waiting() {
        assertDoesNotWait(() -> STUDIO.useCases.apiTokens().refuseIfStaff(kimId));
    }

    @Test
    void the_member_who_asked_is_found_without_waiting() {
        assertDoesNotWait(
                () -> STUDIO.useCases.request(STUDIO.operator.member()).askedBy(kimId, BookingWindow.ENFORCED));
    }

    @Test
    void an_erased_member_is_not_found() {
        STUDIO.useCases.accounts().erase(STUDIO.operator.member(), kimId);

        STUDIO.operator.client().get("/api/members/" + kimId).expect(404);
    }

    private void assertDoesNotWait(Runnable read) {
        whileKimIsLocked(() -> {
            CompletableFuture<Void> reading = CompletableFuture.runAsync(read, threads);
            Eventually.until(() -> reading.isDone() || isAnyWaitingForLock());
            return assertThat(reading).isCompleted();
        });
    }

    private <T> T whileKimIsLocked(Supplier<T> work) {
        return STUDIO.transactions.call(tx -> {
            tx.members().lockExisting(kimId);
            return work.get();
        });
    }

    private static boolean isAnyWaitingForLock() {
        return !STUDIO.column(
                        "select 1 from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'")
                .isEmpty();
    }
}
