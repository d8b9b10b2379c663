package dev.bookpost.application.outbox.writefailures;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Remembers the emails whose rows the database rejects, and since when. */
@NullMarked
public final class UnwritableRows {

    /** How long an email is retried as it is. An error that affects every row may be fixed within this time. */
    public static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Map<UUID, Long> since = new ConcurrentHashMap<>();
    private final Map<UUID, Long> retryAt = new ConcurrentHashMap<>();
    private final LongSupplier clock;

    /** Takes a monotonic clock in nanoseconds. */
    public UnwritableRows(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns whether this is the email's first rejection. */
    public boolean add(UUID id) {
        return since.putIfAbsent(id, clock.getAsLong()) == null;
    }

    /** Like {@link #add}, but also restarts the wait of a known email. */
    public boolean restart(UUID id) {
        return since.put(id, clock.getAsLong()) == null;
    }

    public void remove(UUID id) {
        since.remove(id);
        retryAt.remove(id);
    }

    /** Puts off the next try by at least this long. */
    public void postpone(UUID id, Duration time) {
        retryAt.merge(id, clock.getAsLong() + time.toNanos(), Math::max);
    }

    public boolean isPostponed(UUID id) {
        return retryAt(id) > clock.getAsLong();
    }

    /** Orders emails so that those which were never postponed come first. */
    public long retryAt(UUID id) {
        return retryAt.getOrDefault(id, Long.MIN_VALUE);
    }

    public void forgetOlderThan(Duration age) {
        long now = clock.getAsLong();
        since.values().removeIf(time -> now - time > age.toNanos());
    }

    public boolean contains(UUID id) {
        return since.containsKey(id);
    }

    public int size() {
        return since.size();
    }

    /** Whether the email was rejected, and its wait is over. */
    public boolean isOverdue(UUID id) {
        Long time = since.get(id);
        return time != null && clock.getAsLong() - time >= PATIENCE.toNanos();
    }

    /** Returns the emails whose wait is not over. */
    public Set<UUID> waiting() {
        return since.keySet().stream().filter(id -> !isOverdue(id)).collect(Collectors.toSet());
    }
}
