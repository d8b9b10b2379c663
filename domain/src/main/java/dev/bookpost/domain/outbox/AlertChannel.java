package dev.bookpost.domain.outbox;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** A way to reach the operator that does not depend on email. */
@NullMarked
public interface AlertChannel {

    /** Delivers a short plain-text message, or throws. */
    void post(String message) throws IOException;
}
