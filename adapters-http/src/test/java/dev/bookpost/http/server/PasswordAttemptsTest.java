package dev.bookpost.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.tests.Eventually;
import io.javalin.http.Context;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PasswordAttemptsTest {
    private final Limits limits = new Limits(new Sources(""), 1, InstantSource.fixed(Instant.EPOCH));
    private final Context request = fromOneAddress(Context.class);

    @Test
    void correct_passwords_are_all_accepted_when_they_arrive_at_once() throws InterruptedException {
        assertThat(atOnce(16, number -> "ann", () -> "ok")).isEqualTo(Map.of("ok", 16));
        assertThat(atOnce(120, number -> "member" + number, () -> "ok")).isEqualTo(Map.of("ok", 120));
    }

    @Test
    void parallel_guesses_stay_limited() throws InterruptedException {
        Supplier<String> wrong = () -> {
            throw new Refusal(Refusal.Code.UNAUTHENTICATED);
        };

        assertThat(atOnce(16, number -> "ann", wrong)).isEqualTo(Map.of("unauthenticated", 10, "too-many-requests", 6));
        assertThat(atOnce(120, number -> "member" + number, wrong))
                .isEqualTo(Map.of("unauthenticated", 90, "too-many-requests", 30));
    }

    @Test
    void a_refusal_for_another_reason_is_not_a_guess() throws InterruptedException {
        Supplier<String> tooShort = () -> {
            throw new Refusal(Map.of("newPassword", "fault.password"));
        };

        assertThat(atOnce(16, number -> "ann", tooShort)).isEqualTo(Map.of("invalid-request", 16));
    }

    /** Counts the results of attempts, none of which is checked before all have arrived. */
    private Map<String, Integer> atOnce(int attempts, IntFunction<String> account, Supplier<String> check)
            throws InterruptedException {
        CompletableFuture<Void> allArrived = new CompletableFuture<>();
        Map<String, Integer> results = new ConcurrentHashMap<>();
        List<Thread> threads = IntStream.range(0, attempts)
                .mapToObj(account)
                .map(name -> Thread.ofPlatform()
                        .start(() -> results.merge(attempt(name, allArrived, check), 1, Integer::sum)))
                .toList();
        Eventually.until(() -> threads.stream()
                .map(Thread::getState)
                .noneMatch(state -> state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED));
        allArrived.complete(null);
        for (Thread thread : threads) {
            thread.join();
        }
        return results;
    }

    private String attempt(String account, CompletableFuture<Void> allArrived, Supplier<String> check) {
        try {
            return limits.countIfWrongPassword(request, account, () -> {
                allArrived.join();
                return check.get();
            });
        } catch (Refusal refusal) {
            return refusal.code().text();
        }
    }

    /** Returns a request that has an address and no headers. */
    private static <T> T fromOneAddress(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "req" -> fromOneAddress(HttpServletRequest.class);
                    case "ip", "getRemoteAddr" -> "127.0.0.1";
                    case "getHeaders" -> Collections.emptyEnumeration();
                    default -> null;
                }));
    }
}
