package dev.bookpost.http.outbox.console.standalone;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Base64;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PasswordGateTest {

    private static final String PASSWORD = "긴 비밀번호: correct horse";

    private static String basic(String credentials) {
        return "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    }

    @Test
    void only_the_user_with_the_whole_password_is_admitted_and_each_other_try_waits() {
        AtomicInteger delays = new AtomicInteger();
        PasswordGate gate = new PasswordGate("operator", PASSWORD, delays::incrementAndGet);
        List<String> wrong = List.of(
                basic("operator:" + PASSWORD + "x"),
                basic("operator:"),
                basic("other:" + PASSWORD),
                "Basic !",
                "Basic ");

        assertThat(wrong).allMatch(header -> gate.admit(header).isEmpty());
        assertThat(gate.admit(null)).isEmpty();
        assertThat(gate.admit(basic("operator:" + PASSWORD))).contains("operator");
        assertThat(delays).hasValue(wrong.size());
    }

    @Test
    void only_four_wrong_passwords_wait_and_the_right_one_never_does() throws InterruptedException {
        Semaphore entered = new Semaphore(0);
        Semaphore released = new Semaphore(0);
        PasswordGate gate = new PasswordGate("operator", PASSWORD, () -> {
            entered.release();
            released.acquire();
        });
        IntStream.range(0, 4).forEach(i -> Thread.startVirtualThread(() -> gate.admit(basic("operator:wrong"))));
        entered.acquire(4);

        assertThat(gate.admit(basic("operator:wrong"))).isEmpty();
        assertThat(gate.admit(basic("operator:" + PASSWORD))).isPresent();
        released.release(4);
    }
}
