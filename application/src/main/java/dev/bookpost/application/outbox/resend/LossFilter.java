package dev.bookpost.application.outbox.resend;

import dev.bookpost.domain.outbox.health.LossCause;
import dev.bookpost.domain.outbox.health.UndeliveredEmail;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Chooses among the open losses by how and when they were lost.
 *
 * @param cause null for any
 * @param type null for any
 * @param after the epoch for any time
 */
@NullMarked
public record LossFilter(@Nullable LossCause cause, UndeliveredEmail.@Nullable LossType type, Instant after) {

    public static final LossFilter ANY = new LossFilter(null, null, Instant.EPOCH);

    /** Whether the loss meets every condition. */
    public boolean matches(UndeliveredEmail loss) {
        return (cause == null || cause.equals(loss.cause()))
                && (type == null || type == loss.type())
                && loss.at().isAfter(after);
    }
}
