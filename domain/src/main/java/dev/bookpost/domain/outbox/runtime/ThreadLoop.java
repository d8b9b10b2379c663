package dev.bookpost.domain.outbox.runtime;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The loop of a background thread. No error ends it, because the host may run out of memory for a moment. */
@NullMarked
public final class ThreadLoop {

    private static final long WAIT_AFTER_ERROR = TimeUnit.MILLISECONDS.toNanos(100);

    private ThreadLoop() {}

    /** Runs the step until it returns false. Whatever it throws is passed to {@code log}. */
    public static void repeat(Callable<Boolean> step, Consumer<Throwable> log) {
        pause(0); // linking a call needs memory, so it is done before there is an error
        while (true) {
            try {
                if (!step.call()) {
                    return;
                }
            } catch (Throwable e) {
                try {
                    log.accept(e);
                } catch (Throwable again) {
                    // Logging needs memory too.
                }
                pause(WAIT_AFTER_ERROR);
            }
        }
    }

    private static void pause(long nanos) {
        LockSupport.parkNanos(nanos);
    }
}
