package dev.bookpost.smtp.outbox.client;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Remembers the emails that were added last. Thread-safe. */
@NullMarked
final class RecentIds {

    private static final int CAPACITY = 10_000;

    private final SequencedSet<UUID> ids = new LinkedHashSet<>();

    synchronized void add(UUID id) {
        ids.addLast(id);
        if (ids.size() > CAPACITY) {
            ids.removeFirst();
        }
    }

    synchronized boolean contains(UUID id) {
        return ids.contains(id);
    }
}
