package dev.bookpost.persistence.outbox.mysql;

import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Creates UUIDs of version 7, which ascend within a process. New rows are stored together in InnoDB's primary key, and a
 * claim that locks only some of its candidates, in key order, takes the oldest.
 */
@NullMarked
final class RowIds {

    private static final int VERSION = 7;
    private static final int COUNTER_BITS = 12;

    /** Milliseconds, followed by a counter. */
    private static final AtomicLong LAST_TICK = new AtomicLong();

    private RowIds() {}

    static UUID next() {
        return next(null);
    }

    /** Ids with the same random key end alike, which identifies siblings even once they are finished. */
    static UUID next(@Nullable UUID contentKey) {
        long now = System.currentTimeMillis() << COUNTER_BITS;
        long tick = LAST_TICK.updateAndGet(last -> Math.max(last + 1, now));
        long high = ((tick >>> COUNTER_BITS) << 16) | (VERSION << COUNTER_BITS) | (tick & 0xfff);
        return new UUID(high, (contentKey == null ? UUID.randomUUID() : contentKey).getLeastSignificantBits());
    }

    /** Returns an id that is greater than those created before this time, and less than all others. */
    static UUID firstAt(Instant time) {
        return new UUID(Math.max(0, time.toEpochMilli()) << 16, 0);
    }

    static Condition areOfOneMessage(Field<UUID> one, Field<UUID> other) {
        return DSL.condition("right({0}, 17) = right({1}, 17)", one, other);
    }

    static boolean mayExist(UUID id) {
        return id.version() == VERSION;
    }
}
