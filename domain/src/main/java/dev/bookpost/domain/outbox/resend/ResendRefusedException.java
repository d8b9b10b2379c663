package dev.bookpost.domain.outbox.resend;

import org.jspecify.annotations.NullMarked;

/** Says that an email's contents cannot be read or sent again. It is an expected result, so it has no stack trace. */
@NullMarked
public final class ResendRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final ResendRefusal reason;

    ResendRefusedException(ResendRefusal reason) {
        super(reason.name(), null, false, false);
        this.reason = reason;
    }

    public ResendRefusal reason() {
        return reason;
    }
}
