package dev.bookpost.tests.junit;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test if an assertion has failed on another thread, such as in a mock server's script. Tests run one at a time in each JVM,
 * so the failure belongs to the running test, or to a thread that an earlier test left behind.
 */
@NullMarked
public final class BackgroundFailures implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {

    private static final int MOST_CAUSES = 20;
    private static final AtomicReference<@Nullable AssertionError> FIRST_FAILURE = new AtomicReference<>();

    /** Takes an error that will not reach the test by itself. It counts only if it is, or was caused by, a failed assertion. */
    public static void report(Thread thread, Throwable error) {
        if (Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .anyMatch(AssertionError.class::isInstance)) {
            FIRST_FAILURE.compareAndSet(
                    null, new AssertionError("An assertion failed on the thread \"" + thread.getName() + "\"", error));
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            report(thread, error);
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            error.printStackTrace(System.err);
        });
    }

    @Override
    public void afterEach(ExtensionContext context) {
        throwFirstFailure();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        throwFirstFailure();
    }

    private static void throwFirstFailure() {
        AssertionError failure = FIRST_FAILURE.getAndSet(null);
        if (failure != null) {
            throw failure;
        }
    }
}
