package dev.bookpost.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.application.outbox.runtime.Running;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RunningTest {

    @Test
    void a_job_runs_again_after_an_error() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(2);
        try (Running running = new Running()) {
            running.every(Duration.ofMillis(1), () -> {
                runs.countDown();
                if (runs.getCount() > 0) {
                    throw new StackOverflowError("Thrown by the test");
                }
            });
            assertThat(runs.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }
}
