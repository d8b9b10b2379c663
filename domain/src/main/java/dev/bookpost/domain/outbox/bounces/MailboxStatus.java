package dev.bookpost.domain.outbox.bounces;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * Tells operators whether one reader can read the bounce mailbox. A failure that is no longer repeated expires, because
 * its reader has stopped. Each method runs in a transaction of its own.
 */
@NullMarked
public interface MailboxStatus {

    /** The latest error, and the time of the first failed read in a row. */
    record Failure(Instant since, String error) {}

    /** Records that a read succeeded, which ends the failure. */
    void recordSuccess();

    /** Records that a read failed. All staff can see the error, so it must not contain a password. */
    void recordFailure(String error);
}
