package dev.bookpost.domain.outbox.providers;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** The server of the bounce mailbox has turned down the credentials. */
@NullMarked
public final class LoginRefusedException extends IOException {
    private static final long serialVersionUID = 1;

    public LoginRefusedException(String message) {
        super(message);
    }
}
