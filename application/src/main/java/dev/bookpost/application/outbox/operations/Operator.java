package dev.bookpost.application.outbox.operations;

import dev.bookpost.domain.outbox.Mail;
import dev.bookpost.domain.outbox.MessageContent;
import org.jspecify.annotations.NullMarked;

/**
 * Someone who may at least see the outbox.
 *
 * @param name appears in the log of actions
 * @param mayReadContents whether they may see what applications have written, which can hold codes and reset links
 * @param isStaff whether they may see the booking service's own emails in any case, with their tokens masked
 */
@NullMarked
public record Operator(String name, boolean mayChange, boolean mayReadContents, boolean isStaff) {

    public Operator(String name, boolean mayChange, boolean mayReadContents) {
        this(name, mayChange, mayReadContents, false);
    }

    /** Thrown when an operator asks for more than they may. */
    public static final class NotPermitted extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /** Throws unless they may change the outbox. */
    public void requireMayChange() {
        if (!mayChange) {
            throw new NotPermitted();
        }
    }

    /** Whether they may see these contents. The secrets in an application's email can have any form, so they cannot be masked. */
    public boolean mayReadContentsOf(Mail email) {
        return mayReadContents || (isStaff && !MessageContent.isPayloadOf(email));
    }
}
