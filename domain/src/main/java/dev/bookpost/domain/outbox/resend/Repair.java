package dev.bookpost.domain.outbox.resend;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** Whether a later copy has taken an email's place. Copies for someone else do not count. */
@NullMarked
public sealed interface Repair {

    Repair NONE = new None();

    /** The email has no later copy. */
    record None() implements Repair {}

    /** A copy is queued or dead. An operator can still discard it, which would undo the repair. */
    record Provisional() implements Repair {}

    /** A copy has finished, and no operator discarded it. If it was lost too, that copy is now the loss. */
    record Final() implements Repair {}

    /** Operators have discarded every copy, the last one at this time. */
    record Undone(Instant at) implements Repair {}
}
