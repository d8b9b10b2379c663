package dev.bookpost.domain.outbox.store;

import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * What one claim may take. A store learns the size of each email first, and loads the contents of a large one only
 * after {@link #admit} has allowed it. This keeps a backlog of large emails from exhausting the heap.
 */
@NullMarked
public interface ClaimLimits {

    /** Contents of up to this many bytes can be loaded without asking. */
    int SMALL_BYTES = 32 * 1024;

    /** What to do with a large email. */
    enum Admission {
        /** Return it with its contents. */
        LOAD,
        /** Leave it for a later claim. */
        LATER,
        /** Return it with empty contents. It is too large to send, and the claim ends it. */
        TOO_LARGE
    }

    /** Returns the emails that the claim must leave out. */
    Set<UUID> skippedIds();

    /** Returns the size of the largest email that is wanted. Leaving out larger ones lets smaller ones overtake them. */
    int maxBytes();

    /** Decides about a locked email whose contents have this many bytes, and reserves memory for it. */
    Admission admit(UUID id, long bytes);
}
