package dev.bookpost.http.server;

import dev.bookpost.domain.outbox.runtime.Causes;
import jakarta.servlet.ServletException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.io.EofException;
import org.jspecify.annotations.NullMarked;

/** Why reading a request or writing a response failed. Jetty wraps the same causes in several kinds of exception. */
@NullMarked
enum TransferFailure {
    /** The client stalled or disconnected. */
    CLIENT_GONE,
    /** The client sent a body that cannot be parsed. */
    MALFORMED,
    /** Anything else, which is an error on our side. */
    INTERNAL;

    /** Classifies an exception by its causes. */
    static TransferFailure of(Throwable failure) {
        List<Throwable> causes = Causes.of(failure);
        if (causes.stream().anyMatch(TransferFailure::isLostConnection)) {
            return CLIENT_GONE;
        }
        if (causes.stream().anyMatch(FileSystemException.class::isInstance)) { // storing an upload failed
            return INTERNAL;
        }
        boolean malformed = failure instanceof ServletException
                || causes.stream().anyMatch(cause -> cause instanceof HttpException http && http.getCode() < 500);
        return malformed ? MALFORMED : INTERNAL;
    }

    private static boolean isLostConnection(Throwable cause) {
        return cause instanceof EofException
                || cause instanceof ClosedChannelException
                || (cause instanceof TimeoutException
                        && String.valueOf(cause.getMessage()).startsWith("Idle timeout"));
    }
}
