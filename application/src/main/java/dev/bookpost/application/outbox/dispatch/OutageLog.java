package dev.bookpost.application.outbox.dispatch;

import dev.bookpost.domain.outbox.runtime.Causes;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Logs each new cause while retried work keeps failing. The cause can change during an outage, as when a database comes
 * back without its tables. Not thread-safe.
 */
@NullMarked
final class OutageLog {

    /** How many causes are remembered, and how many are logged without delay. */
    private static final int MAX_CAUSES = 5;

    /** Spaces out further causes, because some messages differ at every attempt. */
    private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private final Consumer<Throwable> log;
    private final LongSupplier clock;
    private final SequencedSet<String> loggedCauses = new LinkedHashSet<>();
    private long loggedAt;

    /** Takes a monotonic clock in nanoseconds. */
    OutageLog(Consumer<Throwable> log, LongSupplier clock) {
        this.log = log;
        this.clock = clock;
    }

    void onFailure(Throwable failure) {
        if (loggedCauses.size() == MAX_CAUSES && clock.getAsLong() - loggedAt < MIN_INTERVAL.toNanos()) {
            return;
        }
        if (loggedCauses.add(rootCauseWithoutNumbers(failure))) {
            log.accept(failure);
            loggedAt = clock.getAsLong();
            if (loggedCauses.size() > MAX_CAUSES) {
                loggedCauses.removeFirst();
            }
        }
    }

    /** Returns whether this ends an outage. */
    boolean onSuccess() {
        boolean wasFailing = !loggedCauses.isEmpty();
        loggedCauses.clear();
        return wasFailing;
    }

    /** Drivers and pools put connection ids and waiting times in their messages. */
    private static String rootCauseWithoutNumbers(Throwable failure) {
        return NUMBER.matcher(Causes.of(failure).getLast().toString()).replaceAll("");
    }
}
