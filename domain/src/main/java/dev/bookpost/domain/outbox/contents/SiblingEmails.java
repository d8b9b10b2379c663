package dev.bookpost.domain.outbox.contents;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The siblings of one message that are to be stored, each for one recipient.
 *
 * @param keptSubject opaque ASCII text of up to 4,000 characters, or null to keep none. It stays with each email and its
 *     history, until that is deleted or its recipient is erased
 */
@NullMarked
public record SiblingEmails(
        List<EncodedEmail> emails, @Nullable String keptSubject) {}
