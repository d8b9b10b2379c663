package dev.bookpost.application.outbox;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/**
 * Logs each cause once while work that is retried every second keeps failing. The cause can change during an outage, as
 * when a database comes back without its tables. Not thread-safe.
 */
@NullMarked
final class OutageLog {

    /** Some messages differ at every attempt. */
    private static final int MAX_CAUSES = 5;

    /** Causes can form a cycle. */
    private static final int MAX_DEPTH = 20;

    private final Logger log;
    private final String message;
    private final Set<String> loggedCauses = new HashSet<>();

    OutageLog(Logger log, String message) {
        this.log = log;
        this.message = message;
    }

    void onFailure(Throwable failure) {
        if (loggedCauses.size() < MAX_CAUSES && loggedCauses.add(rootCauseWithoutNumbers(failure))) {
            log.warn(message, failure);
        }
    }

    void onSuccess() {
        loggedCauses.clear();
    }

    /** Drivers and pools put connection ids and waiting times in their messages. */
    private static String rootCauseWithoutNumbers(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; depth < MAX_DEPTH && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return root.toString().replaceAll("\\d+", "");
    }
}
