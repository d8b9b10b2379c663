package dev.bookpost.outbox;

import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Lets the starter choose what a process waits for at its end. It is not API. */
@NullMarked
public final class JobExit {

    private JobExit() {}

    /**
     * Like {@link JdbcMailOutbox#drain}, but the timeout starts again whenever an email is accepted while this process's own emails are
     * due. That ends once the process has been told to stop.
     */
    public static void drain(JdbcMailOutbox outbox, Duration timeout) {
        outbox.provisional.flush(); // an email whose caller has just committed must count as due
        outbox.drain(outbox.runtime.awaitOwnEmails(timeout, JobExit::hasSignal));
    }

    /** Java has no supported way to ask. It handles a signal on a thread such as "SIGTERM handler", which lasts until the exit. */
    private static boolean hasSignal() {
        ThreadGroup all = Thread.currentThread().getThreadGroup();
        while (all.getParent() != null) {
            all = all.getParent();
        }
        Thread[] threads = new Thread[2 * all.activeCount()];
        return Arrays.stream(threads, 0, all.enumerate(threads))
                .anyMatch(thread -> thread.getName().matches("SIG\\w+ handler"));
    }

    /** For a process that does not send, and so has only its listeners to wait for. */
    public static void awaitListeners(JdbcMailOutbox outbox, Duration timeout) {
        outbox.listening.drain(timeout, outbox.provisional::flush);
    }
}
