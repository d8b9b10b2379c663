package dev.bookpost.domain.studio.forms;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The forms that were just sent, and their answers. Each member also has one entry that says which form she sent last. Times are the
 * database's, so processes need not agree on them.
 */
@NullMarked
public interface SentFormRepository {
    /** Records that the caller handles this form. Returns false if another request has, and its record has not expired. */
    boolean claim(byte[] id, Duration lease);

    /** Returns nothing while the form is being handled. */
    Optional<byte[]> answer(byte[] id);

    /** Adds or replaces the entry. */
    void keep(byte[] id, byte[] answer, Duration lifetime);

    void remove(byte[] id);

    void removeExpired();
}
