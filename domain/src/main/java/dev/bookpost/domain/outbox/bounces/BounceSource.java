package dev.bookpost.domain.outbox.bounces;

import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A place where bounces and complaints arrive, such as a mailbox. */
@NullMarked
public interface BounceSource {

    /**
     * Passes new reports to the handler. A report can be passed more than once, and is passed again later if the handler
     * throws.
     */
    void read(Consumer<BounceReport> handler) throws IOException;
}
