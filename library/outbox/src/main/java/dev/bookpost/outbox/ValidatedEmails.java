package dev.bookpost.outbox;

import dev.bookpost.domain.outbox.contents.NewMessage;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Lets the test kit read an {@link OutgoingEmail}. It is not API. */
@NullMarked
public final class ValidatedEmails {

    private ValidatedEmails() {}

    /**
     * Returns a snapshot of the email to each recipient.
     *
     * @throws IllegalArgumentException if the subject or the body is missing, or the email would expire before it is due
     */
    public static List<NewMessage> of(OutgoingEmail email) {
        return email.submissions().stream().map(Submission::message).toList();
    }
}
