package dev.bookpost.domain.outbox.internal.resend;

import dev.bookpost.domain.outbox.TrackedMail;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Finds and dismisses undelivered emails, inside an open transaction. It needs neither kept contents nor a right to their tables. */
@NullMarked
public interface LossRepository {

    /** The emails that bounced or were skipped in a range of sequence numbers, oldest first, and the end of that range. */
    record Window(List<UUID> ids, long lastSeq) {}

    /** Returns the status of those of the emails that exist. */
    Map<UUID, LossStatus> statusOf(Collection<UUID> ids);

    /** Returns those of the emails that are {@linkplain LossStatus#isRepaired repaired}. It is cheap while there are no copies. */
    Set<UUID> repairedAmong(List<UUID> ids);

    /** Reads a limited number of the emails after one sequence number, and finds those that bounced or were skipped, open or not. */
    Window nextUndelivered(long afterSeq, long upToSeq);

    /**
     * Returns those of the emails whose recipient has a later one with the same reference, such as a cancellation after a confirmation.
     * It leaves out later emails that are in the same group, are copies, are not due yet, or were withdrawn.
     */
    Set<UUID> withLaterOfSameReference(List<TrackedMail> emails);

    /** Marks finished emails as dismissed. The caller has {@linkplain ResendRepository#lock locked} them. */
    void dismiss(Collection<UUID> ids);
}
