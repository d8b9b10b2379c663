package dev.bookpost.domain.outbox.runtime;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Runs background work in short steps, so that shutdown can end it between two of them. */
@NullMarked
public final class Batches {

    private Batches() {}

    /** Runs a step, and repeats it while it reports that there may be more to do. An interrupted thread starts no step. */
    public static void repeatWhile(BooleanSupplier step) {
        boolean hasMore = true;
        while (hasMore && !Thread.currentThread().isInterrupted()) {
            hasMore = step.getAsBoolean();
        }
    }
}
