package dev.bookpost.domain.outbox.capture;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.CapturedEmail;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Stores captured emails. Subjects and messages are opaque ASCII text to it. Its store deletes them when the retention
 * period ends, and when one of their addresses is erased.
 */
@NullMarked
public interface CaptureRepository {

    /**
     * An email to store.
     *
     * @param addresses its recipient, and the addresses in its To and Cc headers
     */
    record NewCapture(UUID id, String recipient, Set<String> addresses, int bytes, String subject, String message) {}

    /** Replaces any earlier capture of the email. It stores nothing if the email has meanwhile been erased. */
    void add(NewCapture email);

    /** Deletes the oldest emails until both limits hold. The size is that of the emails' sources. */
    void trim(int maxEmails, long maxBytes);

    /** Returns emails newest first, with their subjects as they were stored. */
    Page<CapturedEmail> list(Page.Request page);

    /** An email with its subject and message as they were stored. */
    record Stored(CapturedEmail email, String message) {}

    /** Returns the email if it is still kept. */
    Optional<Stored> find(UUID id);

    /** Returns how many of the stored emails were captured since this time. */
    int countSince(Instant since);
}
