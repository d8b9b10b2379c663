package dev.bookpost.application.studio.demo;

import dev.bookpost.domain.outbox.MailState;
import dev.bookpost.domain.outbox.TrackedMail;
import org.jspecify.annotations.Nullable;

/**
 * What the outbox and the inbox show of one step.
 *
 * @param email the confirmation, or null while the member has not booked
 * @param copies how often it is in the inbox
 */
public record Progress(Step step, @Nullable TrackedMail email, int copies) {
    public boolean isDone() {
        return switch (step) {
            case BOOK, RECOVERY -> copies > 0;
            case TAKEN -> true;
            default -> email != null;
        };
    }

    /** Whether the dispatcher is still working on the email. */
    public boolean isUnderWay() {
        return email != null && email.finishedAt() == null && email.state() != MailState.DEAD;
    }
}
