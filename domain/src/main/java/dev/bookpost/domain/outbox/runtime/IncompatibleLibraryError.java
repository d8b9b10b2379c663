package dev.bookpost.domain.outbox.runtime;

import org.jspecify.annotations.NullMarked;

/** A mail library on the application's class path did not link, before the provider had seen the email's contents. */
@NullMarked
public final class IncompatibleLibraryError extends LinkageError {

    private static final long serialVersionUID = 1;

    public IncompatibleLibraryError(LinkageError cause) {
        super(
                "This application's mail libraries do not work with the outbox, so emails that need them stay queued."
                        + " Use Simple Java Mail 8.12 or 9, with all its modules in one version, Jakarta Mail 2.1 and Angus Mail 2.",
                cause);
    }
}
