package dev.bookpost.persistence.outbox.internal.mysql;

import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Creates UUIDs of version 7. They begin with the time, so that new rows are stored together in InnoDB's primary key. */
@NullMarked
final class RowIds {

    private static final int VERSION = 7;

    private RowIds() {}

    static UUID next() {
        UUID random = UUID.randomUUID();
        long high = (System.currentTimeMillis() << 16) | (VERSION << 12) | (random.getMostSignificantBits() & 0xfff);
        return new UUID(high, random.getLeastSignificantBits());
    }

    static boolean mayExist(UUID id) {
        return id.version() == VERSION;
    }
}
