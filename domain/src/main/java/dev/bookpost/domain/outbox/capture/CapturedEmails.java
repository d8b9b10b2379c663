package dev.bookpost.domain.outbox.capture;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.outbox.CapturedEmail;
import dev.bookpost.domain.outbox.CapturedMessage;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Reads the emails that were stored instead of being sent. */
@NullMarked
public interface CapturedEmails {

    /** Returns them newest first, without loading their contents. */
    Page<CapturedEmail> list(Page.Request page);

    /**
     * Returns the contents of one email, or nothing if it was not captured or is no longer kept.
     *
     * @throws IllegalStateException if it is encrypted with a key that this process does not have
     */
    Optional<CapturedMessage> read(UUID id);
}
