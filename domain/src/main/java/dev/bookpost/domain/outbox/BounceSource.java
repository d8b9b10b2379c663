package dev.bookpost.domain.outbox;

import dev.bookpost.domain.outbox.internal.Internal;
import dev.bookpost.domain.outbox.internal.replies.DetailedReport;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** A place where bounces and complaints arrive, such as a mailbox. */
@NullMarked
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the standard tag @hidden
public interface BounceSource {

    /**
     * Passes new reports to the handler. A report can be passed more than once, and is passed again later if the handler
     * throws.
     */
    void read(Consumer<BounceReport> handler) throws IOException;

    /**
     * Like {@link #read}, with the details of each report. By default there are none.
     *
     * @hidden
     */
    @Internal
    default void readDetailed(Consumer<DetailedReport> handler) throws IOException {
        read(report -> handler.accept(DetailedReport.of(report)));
    }
}
