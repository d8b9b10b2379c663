package dev.bookpost.domain.outbox.providers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.outbox.RelayState;
import dev.bookpost.domain.outbox.Reply;
import dev.bookpost.domain.outbox.SendOutcome;
import dev.bookpost.domain.outbox.SendReceipt;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LoginGateTest {
    private static final SendReceipt SENT = new SendReceipt(new SendOutcome.Delivered(new Reply(250, "OK"), false));
    private static final SendReceipt REFUSED =
            new SendReceipt(new SendOutcome.Unreachable(new Reply(535, "535 No"), RelayState.PASSWORD_REFUSED));
    private static final SendReceipt UNREACHABLE = new SendReceipt(new SendOutcome.Unreachable(new Reply(0, "Closed")));

    private final CompletableFuture<SendReceipt> firstResult = new CompletableFuture<>();
    private final CompletableFuture<Runnable> firstLogin = new CompletableFuture<>();
    private LoginGate gate = new LoginGate(Duration.ofHours(1));

    /** Returns once the attempt is waiting, for the gate or for its result. */
    private FutureTask<SendReceipt> start(Function<Runnable, SendReceipt> attempt) {
        FutureTask<SendReceipt> task = new FutureTask<>(() -> gate.pass(attempt));
        Thread worker = Thread.ofPlatform().daemon().start(task);
        while (!task.isDone() && !worker.getState().name().endsWith("WAITING")) {
            Thread.onSpinWait();
        }
        return task;
    }

    private FutureTask<SendReceipt> startFirst() {
        return start(onLogin -> {
            firstLogin.complete(onLogin);
            return firstResult.join();
        });
    }

    @Test
    void waiting_workers_share_a_refused_login_and_a_later_one_tries_again() throws Exception {
        startFirst();
        FutureTask<SendReceipt> second = start(onLogin -> SENT);

        firstResult.complete(REFUSED);

        assertThat(second.get()).isEqualTo(REFUSED);
        assertThat(gate.pass(onLogin -> SENT)).isEqualTo(SENT);
    }

    @Test
    void they_go_on_as_soon_as_the_login_works() throws Exception {
        FutureTask<SendReceipt> first = startFirst();
        FutureTask<SendReceipt> second = start(onLogin -> SENT);
        assertThat(second).isNotDone();

        firstLogin.join().run();

        assertThat(second.get()).isEqualTo(SENT);
        assertThat(first).isNotDone();
    }

    @Test
    void they_make_their_own_attempt_after_any_other_failure() throws Exception {
        startFirst();
        FutureTask<SendReceipt> second = start(onLogin -> SENT);

        firstResult.complete(UNREACHABLE);

        assertThat(second.get()).isEqualTo(SENT);
    }

    @Test
    void a_slow_login_does_not_stop_them() {
        gate = new LoginGate(Duration.ofMillis(1));
        startFirst();

        assertThat(gate.pass(onLogin -> SENT)).isEqualTo(SENT);
    }
}
