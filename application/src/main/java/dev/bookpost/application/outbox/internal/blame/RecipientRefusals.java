package dev.bookpost.application.outbox.internal.blame;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * The refusals of recipients since an email to another domain was accepted. A stranger's domain can dictate the reply to
 * RCPT, so these never hold or move other emails. They only stop counting. Not thread-safe.
 */
@NullMarked
final class RecipientRefusals {

    /** A server that refuses so many emails in a row is at fault. */
    private static final int MANY = 5;

    /** A server that blames the recipients needs more. It may then be unable to look up their domains. */
    private static final int MANY_THAT_BLAME_RECIPIENTS = 20;

    private final Set<UUID> all = new HashSet<>();
    private final Set<UUID> withoutBlame = new HashSet<>();

    /** Returns whether the server, not this recipient, is at fault. */
    boolean add(UUID email, boolean blamesRecipient) {
        if (all.size() < MANY_THAT_BLAME_RECIPIENTS) {
            all.add(email);
        }
        if (!blamesRecipient && withoutBlame.size() < MANY) {
            withoutBlame.add(email);
        }
        return blamesRecipient ? all.size() == MANY_THAT_BLAME_RECIPIENTS : areMany();
    }

    boolean areMany() {
        return all.size() == MANY_THAT_BLAME_RECIPIENTS || withoutBlame.size() == MANY;
    }

    void clear() {
        all.clear();
        withoutBlame.clear();
    }
}
