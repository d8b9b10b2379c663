package dev.bookpost.outbox;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Loads classes in parallel with the rest of {@link MailOutboxBuilder#build}, which waits for that before it returns.
 *
 * <p>Loading beside the application's first emails can freeze every virtual thread on Java 25 (JDK-8369019). Virtual threads keep
 * their carriers while they wait for a class that a platform thread is initializing. That thread may in turn wait for a jar's lock
 * behind another virtual thread, which has no carrier to run on.
 */
@NullMarked
final class Preloading implements AutoCloseable {
    private final List<Thread> threads = new ArrayList<>();

    /** Runs the work on its own thread. It must not use the database or the network, or a start would wait for them. */
    void start(Runnable work) {
        threads.add(Thread.ofPlatform().daemon().name("outbox-startup").start(work));
    }

    /** Waits until the work has ended, or this thread is interrupted. */
    @Override
    public void close() {
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
