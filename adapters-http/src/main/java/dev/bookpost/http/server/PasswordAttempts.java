package dev.bookpost.http.server;

import dev.bookpost.domain.studio.refusal.Refusal;
import io.github.bucket4j.Bucket;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Charges rate limits for wrong passwords only. A check that is running may still turn out wrong, so no more run at once
 * than a limit has left. Of 16 simultaneous sign-ins with a limit of ten, six wait, and are refused only if the ten fail.
 */
@NullMarked
final class PasswordAttempts {
    private final Lock lock = new ReentrantLock();
    private final Condition checkEnded = lock.newCondition();
    private final IdentityHashMap<Bucket, Integer> running = new IdentityHashMap<>();

    /**
     * Runs work that checks a password.
     *
     * @param tooMany makes the refusal for a limit that is used up
     */
    <T> T run(
            List<Bucket> limits,
            Function<Bucket, Refusal> tooMany,
            Predicate<RuntimeException> isWrong,
            Supplier<T> work) {
        begin(limits, tooMany);
        boolean wasWrong = false;
        try {
            return work.get();
        } catch (RuntimeException failure) {
            wasWrong = isWrong.test(failure);
            throw failure;
        } finally {
            end(limits, wasWrong);
        }
    }

    static boolean isWrongPassword(RuntimeException failure) {
        return failure instanceof Refusal refusal
                && (refusal.code() == Refusal.Code.UNAUTHENTICATED
                        || refusal.faults().containsValue("fault.password.wrong"));
    }

    private void begin(List<Bucket> limits, Function<Bucket, Refusal> tooMany) {
        lock.lock();
        try {
            while (!limits.stream().allMatch(limit -> hasRoom(limit, tooMany))) {
                checkEnded.awaitUninterruptibly();
            }
            limits.forEach(limit -> running.merge(limit, 1, Integer::sum));
        } finally {
            lock.unlock();
        }
    }

    private boolean hasRoom(Bucket limit, Function<Bucket, Refusal> tooMany) {
        long left = limit.getAvailableTokens();
        if (left == 0) {
            throw tooMany.apply(limit);
        }
        return left > running.getOrDefault(limit, 0);
    }

    private void end(List<Bucket> limits, boolean wasWrong) {
        lock.lock();
        try {
            for (Bucket limit : limits) {
                running.computeIfPresent(limit, (same, count) -> count == 1 ? null : count - 1);
                if (wasWrong) {
                    limit.tryConsume(1);
                }
            }
            checkEnded.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
