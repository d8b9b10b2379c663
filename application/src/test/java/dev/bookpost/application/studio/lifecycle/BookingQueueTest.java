package dev.bookpost.application.studio.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.booking.Booking;
import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BookingQueueTest {

    private final BookingQueue queue = new BookingQueue();
    private Refusal answer = new Refusal(Refusal.Code.SLOT_TAKEN);
    private UUID resource = UUID.randomUUID();
    private final CompletableFuture<Boolean> databaseAnswers = new CompletableFuture<>();
    private final AtomicInteger attempts = new AtomicInteger();
    private final List<Refusal.Code> answers = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new ArrayList<>();

    private void arrive(int requests, boolean isRepeat) {
        BookingQueue.Request request = new BookingQueue.Request(
                resource, Slot.of(Instant.EPOCH, Duration.ofHours(1)), Role.MEMBER, BookingWindow.ENFORCED);
        for (int i = 0; i < requests; i++) {
            Thread thread = Thread.ofPlatform().start(() -> {
                try {
                    queue.book(request, this::findFull, () -> isRepeat);
                } catch (Refusal refusal) {
                    answers.add(refusal.code());
                }
            });
            threads.add(thread);
            while (Set.of(Thread.State.RUNNABLE, Thread.State.BLOCKED).contains(thread.getState())) {
                Thread.onSpinWait();
            }
        }
    }

    private Booking findFull() {
        attempts.incrementAndGet();
        databaseAnswers.join();
        throw answer;
    }

    private void finish() throws InterruptedException {
        databaseAnswers.complete(true);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @Test
    void waiting_requests_share_only_a_check_that_began_after_they_arrived() throws InterruptedException {
        arrive(10, false);
        finish();
        assertThat(answers).hasSize(10).containsOnly(Refusal.Code.SLOT_TAKEN);
        assertThat(attempts).hasValue(2);
    }

    @Test
    void a_repeated_request_always_reaches_the_database() throws InterruptedException {
        arrive(5, true);
        finish();
        assertThat(attempts).hasValue(5);
    }

    @Test
    void a_full_line_refuses_at_once() throws InterruptedException {
        arrive(201, false);
        assertThat(answers).containsExactly(Refusal.Code.UNAVAILABLE);
        finish();
    }

    @Test
    void a_full_line_leaves_limited_room_for_other_resources() throws InterruptedException {
        arrive(200, false);
        resource = UUID.randomUUID();
        arrive(51, false);

        assertThat(answers).containsExactly(Refusal.Code.UNAVAILABLE);
        finish();
    }

    @Test
    void a_reserved_seat_is_checked_for_each_member() throws InterruptedException {
        answer = Refusal.because(Refusal.Code.SLOT_TAKEN, "fault.waitlist.reserved");
        arrive(5, false);
        finish();

        assertThat(attempts).hasValue(5);
    }
}
