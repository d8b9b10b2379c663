package dev.bookpost.domain.outbox.store;

import dev.bookpost.domain.outbox.Mail;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Stores why each email is waiting, inside an open transaction. The same mark serves to report delayed emails and to wake held
 * ones.
 */
@NullMarked
public interface WaitRepository {
    /**
     * Why an email is waiting.
     *
     * @param cause the kind of failure, such as {@code QUOTA}, in at most 30 ASCII characters
     * @param party a number from zero up, shared by the held emails that are woken together; or {@link #NOT_HELD}
     */
    record Wait(String cause, int party) {
        /** The party of an email that waits for its own retry. */
        public static final int NOT_HELD = -1;
        /** Removes the mark. */
        public static final Wait NONE = new Wait("", NOT_HELD);
    }

    /**
     * An email's place in the queue, which decides whether it probes a failing provider before others do.
     *
     * @param sequence higher for an email that was enqueued later
     */
    record Position(boolean isBulk, long sequence) {
        /** Stands for an email whose position was not read. */
        public static final Position UNKNOWN = new Position(false, 0);
    }

    /** Returns the positions of these unfinished emails. An email that is left out is treated as urgent. */
    Map<UUID, Position> positionsOf(Collection<UUID> ids);

    /**
     * Saves pending or dead emails as {@link OutboxRepository#save} does, and marks them. A mark keeps the time at which the email
     * began to wait. Other writes leave it as it is, until the email ends or is requeued.
     */
    void save(Collection<Mail> mails, Wait wait);

    /**
     * Makes pending emails due whose party is in this range, and sets it to {@link Wait#NOT_HELD}. Emails that are locked, leased
     * or already due are left alone.
     *
     * @return how many there were; at the limit there may be more
     */
    int wake(int firstParty, int lastParty, int limit);

    /**
     * Locks queued emails whose time has run out, without their contents, whether or not they could be claimed. It skips those that
     * are locked or have a lease, because their send may still succeed.
     */
    List<Mail> lockExpired(int limit);
}
