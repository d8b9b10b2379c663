package dev.bookpost.spring.internal.transaction;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once about each place in the application whose emails are not atomic or were rolled back, with advice that fits that place. */
@NullMarked
final class NonAtomicSends {

    private static final Logger log = LoggerFactory.getLogger("dev.bookpost.spring.NonAtomicSends");
    private static final int MAX_PLACES = 1_000;
    private static final Pattern FRAMEWORK =
            Pattern.compile("(dev\\.bookpost\\.spring|org\\.springframework|java|jdk)\\..*|.*\\$\\$SpringCGLIB.*");

    private final Set<String> places = ConcurrentHashMap.newKeySet();

    /** The thread has no writable transaction, so the email is committed by itself. */
    void onSendWithoutTransaction() {
        warnAboutCallSite(
                "no writable transaction is open",
                "If it belongs to a change, send it from the @Transactional method that makes the change.");
    }

    /** The thread's transaction manages no connection, as in a Spring Batch step, so moving the call would not help. */
    void onSendInOtherTransaction() {
        warnAboutCallSite(
                "its transaction manager does not manage the outbox's connection", "A rollback does not cancel it.");
    }

    /** The email should wait for another transaction, but the outbox could not release it afterwards. */
    void onSendThatCannotWait() {
        warnAboutCallSite(
                "it goes to another database than the outbox's default, or to your own MailOutbox",
                "A rollback of its caller does not cancel it.");
    }

    /** An email from this place is dead because its transaction has rolled back. */
    void onRollback(String place) {
        if (places.size() < MAX_PLACES && places.add("rollback of " + place)) {
            log.warn(
                    "An email from {} was not sent, because the transaction that caused it rolled back. It is dead as ROLLED_BACK. If it"
                            + " is an alert about that failure, send it from a @TransactionalEventListener(phase = AFTER_ROLLBACK). See docs/transactions.md.",
                    place);
        }
    }

    /** Returns the application's code that is sending on this thread. */
    static String callSite() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame ->
                                !FRAMEWORK.matcher(frame.getClassName()).matches())
                        .findFirst()
                        .map(frame -> frame.toStackTraceElement().toString()))
                .orElse("an unknown place");
    }

    private void warnAboutCallSite(String reason, String advice) {
        if (!log.isWarnEnabled() || places.size() >= MAX_PLACES) {
            return;
        }
        String callSite = callSite();
        if (places.add(callSite)) {
            log.warn(
                    "The email sent from {} is not atomic with your database changes, because {}. It is stored and retried,"
                            + " but a crash just before this call loses it. {} See docs/transactions.md.",
                    callSite,
                    reason,
                    advice);
        }
    }
}
