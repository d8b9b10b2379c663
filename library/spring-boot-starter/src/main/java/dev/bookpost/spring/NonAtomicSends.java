package dev.bookpost.spring;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each place in the application that sends an email outside a writable transaction, once. */
@NullMarked
final class NonAtomicSends {

    static final String ADVICE =
            "To make it atomic, send it from the @Transactional method: remove any @Async, and catch the"
                    + " mail method's exceptions, or a template error will roll back your changes.";

    private static final Logger log = LoggerFactory.getLogger(NonAtomicSends.class);
    private static final int MAX_CALL_SITES = 1_000;
    private static final Pattern FRAMEWORK =
            Pattern.compile("(dev\\.bookpost\\.spring|org\\.springframework|java|jdk)\\..*|.*\\$\\$SpringCGLIB.*");

    private final Set<String> callSites = ConcurrentHashMap.newKeySet();

    void note() {
        if (!log.isWarnEnabled() || callSites.size() >= MAX_CALL_SITES) {
            return;
        }
        String callSite = StackWalker.getInstance()
                .walk(frames -> frames.filter(frame ->
                                !FRAMEWORK.matcher(frame.getClassName()).matches())
                        .findFirst()
                        .map(frame -> frame.toStackTraceElement().toString()))
                .orElse("an unknown place");
        if (callSites.add(callSite)) {
            log.warn(
                    "The email sent from {} is not atomic with your database changes, because no writable transaction is open."
                            + " It is stored and retried, but a crash just before this call loses it. Unless the call waits for your commit,"
                            + " a rollback does not cancel it either. {} See docs/transactions.md.",
                    callSite,
                    ADVICE);
        }
    }
}
