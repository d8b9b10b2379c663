package dev.bookpost.application.outbox.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bookpost.application.outbox.pacing.Pacer;
import dev.bookpost.domain.outbox.RejectionCause;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs on a simulated clock. */
class SendQueueTest {

    private long now;
    private SendQueue queue = queue(DispatcherSettings.DEFAULT);

    @Test
    void slow_senders_get_two_batches() throws InterruptedException {
        sendTwoBatches(Duration.ofMillis(10));

        assertThat(fill()).isEqualTo(40);
    }

    @Test
    void fast_senders_get_three_batches() throws InterruptedException {
        sendTwoBatches(Duration.ofMillis(1));

        assertThat(fill()).isEqualTo(60);
    }

    @Test
    void senders_that_have_stalled_are_no_longer_fast() throws InterruptedException {
        sendTwoBatches(Duration.ofMillis(1));
        now += Duration.ofMillis(100).toNanos();

        assertThat(fill()).isEqualTo(40);
    }

    @Test
    void senders_that_only_started_together_are_not_fast() throws InterruptedException {
        Duration second = Duration.ofSeconds(1);
        queue = queue(new DispatcherSettings(40, 20, second, second, second));
        for (int left = fill(); left > 0; left--) {
            queue.take();
        }

        assertThat(fill()).isEqualTo(40);
    }

    @Test
    void workers_start_when_all_are_sending_and_all_but_one_end_when_idle() throws InterruptedException {
        AtomicInteger workers = new AtomicInteger();
        AtomicBoolean isTimePassing = new AtomicBoolean();
        queue = new SendQueue(
                DispatcherSettings.DEFAULT,
                new Pacer(Double.POSITIVE_INFINITY, () -> now),
                () -> isTimePassing.get() ? now += Duration.ofMinutes(1).toNanos() : now);
        queue.startWorkers(() -> workers.incrementAndGet() > 0);
        fill();
        assertThat(workers).hasValue(1);

        List<ClaimedEmail> started = new ArrayList<>();
        for (ClaimedEmail email = queue.poll(); email != null; email = queue.poll()) {
            started.add(email);
            queue.recheck();
        }
        assertThat(workers).hasValue(4);

        queue.removeIf(email -> true);
        started.forEach(queue::finish);
        isTimePassing.set(true);
        for (int extra = 0; extra < 3; extra++) {
            assertThat(queue.take()).isNull();
        }
        Thread.currentThread().interrupt();
        assertThatThrownBy(queue::take).as("the last one keeps waiting").isInstanceOf(InterruptedException.class);
    }

    @Test
    void an_error_at_any_point_of_taking_an_email_leaves_nothing_in_flight() throws InterruptedException {
        AtomicInteger untilError = new AtomicInteger();
        LongSupplier clock = () -> {
            if (untilError.decrementAndGet() == 0) {
                throw new OutOfMemoryError();
            }
            return now;
        };
        for (int point = 1; ; point++) {
            untilError.set(0);
            queue = new SendQueue(DispatcherSettings.DEFAULT, new Pacer(Double.POSITIVE_INFINITY, clock), clock);
            fill();
            untilError.set(point);
            try {
                queue.take();
                assertThat(point).isGreaterThan(1);
                return;
            } catch (OutOfMemoryError e) {
                ClaimedEmail next = queue.take();
                assertThat(queue.inFlight()).as("after error %d", point).containsExactly(next);
            }
        }
    }

    @Test
    void a_sender_that_failed_to_finish_frees_only_its_own_connection() throws InterruptedException {
        fill();
        ClaimedEmail other = CompletableFuture.supplyAsync(queue::poll, task -> new Thread(task).start())
                .join();
        queue.take();

        ClaimedEmail next = queue.take();

        assertThat(queue.inFlight()).containsExactlyInAnyOrder(other, next);
    }

    private SendQueue queue(DispatcherSettings settings) {
        return new SendQueue(settings, new Pacer(Double.POSITIVE_INFINITY, () -> now), () -> now);
    }

    private void sendTwoBatches(Duration each) throws InterruptedException {
        for (int left = fill(); left > 0; left--) {
            now += each.toNanos();
            queue.finish(queue.take());
        }
    }

    /** Claims as the dispatcher does, and returns how many emails the queue accepted. */
    private int fill() {
        int added = 0;
        for (int room = queue.room(); room > 0; room = queue.room()) {
            assertThat(room).isEqualTo(20);
            queue.add(Stream.generate(ClaimedEmails::create).limit(room).toList());
            added += room;
        }
        return added;
    }

    @Test
    void a_send_that_ended_in_an_error_is_not_counted_as_an_open_connection() {
        Pacer limited = new Pacer(Double.POSITIVE_INFINITY, () -> 0);
        SendQueue sends = new SendQueue(DispatcherSettings.DEFAULT, limited, () -> 0);
        for (int i = 0; i < 10; i++) {
            sends.add(List.of(ClaimedEmails.create()));
            ClaimedEmail email = sends.poll();
            limited.onStart();
            if (i < 7) {
                sends.finish(email); // the pacer never hears of its end
            }
        }

        limited.onFinish(SendOutcome.Rejected.because(RejectionCause.CONNECTION_LIMIT, new Reply(421, "Too many")));

        assertThat(limited.connectionLimit()).isEqualTo(2);
    }
}
