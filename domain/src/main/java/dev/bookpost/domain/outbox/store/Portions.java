package dev.bookpost.domain.outbox.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherers;
import org.jspecify.annotations.NullMarked;

/**
 * Splits work on many rows, so that one transaction moves or deletes a limited amount. MySQL logs every row that it changes,
 * twice for an update, and Group Replication refuses a transaction of over 150 MB.
 */
@NullMarked
public final class Portions {

    /** The most bytes in a portion, unless it has a single row. */
    public static final int MAX_BYTES = 32 * 1024 * 1024;

    private Portions() {}

    /** Splits the rows into portions of this many, in the same order. */
    public static <T> List<List<T>> ofSize(List<T> rows, int size) {
        return rows.stream().gather(Gatherers.windowFixed(size)).toList();
    }

    /** Splits the rows into portions of at most {@link #MAX_BYTES}, in the same order. */
    public static <T> List<List<T>> of(List<T> rows, ToLongFunction<T> bytesOf) {
        List<List<T>> portions = new ArrayList<>();
        long bytes = 0;
        for (T row : rows) {
            long size = bytesOf.applyAsLong(row);
            if (portions.isEmpty() || bytes + size > MAX_BYTES) {
                portions.add(new ArrayList<>());
                bytes = 0;
            }
            portions.getLast().add(row);
            bytes += size;
        }
        return portions;
    }

    /** Returns the first portion, which is empty if there are no rows. */
    public static <T> List<T> first(List<T> rows, ToLongFunction<T> bytesOf) {
        return rows.isEmpty() ? rows : of(rows, bytesOf).getFirst();
    }
}
