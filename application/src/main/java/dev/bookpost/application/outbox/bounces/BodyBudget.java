package dev.bookpost.application.outbox.bounces;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the total size of the request bodies that are in memory. When it is full, the bodies that have been arriving
 * for longest are dropped to make room, so slow uploads cannot keep other requests out. It is thread-safe.
 */
@NullMarked
public final class BodyBudget {
    /** A body of up to this size always fits. The server's limit on concurrent requests bounds their total. */
    public static final int FREE_BYTES = 8 * 1024;

    private final long maxBytes;
    private final int maxArriving;
    private final SequencedSet<Share> arriving = new LinkedHashSet<>();
    private long used;

    /** The bytes of dropped bodies whose own threads have yet to free them. They have a limit of the same size. */
    private long draining;

    /** Takes the limit on the bytes of all bodies, and on the number of bodies that are still arriving. */
    public BodyBudget(long maxBytes, int maxArriving) {
        this.maxBytes = maxBytes;
        this.maxArriving = maxArriving;
    }

    /**
     * Admits a body that has started to arrive.
     *
     * @param onDropped must get the share closed soon, without blocking; another request's thread calls it
     */
    public Share open(Runnable onDropped) {
        Share share = new Share(onDropped);
        List<Share> dropped = new ArrayList<>();
        synchronized (this) {
            arriving.add(share);
            if (arriving.size() > maxArriving) {
                dropped.add(arriving.getFirst());
                dropped.getFirst().drop();
            }
        }
        dropped.forEach(other -> other.onDropped.run());
        return share;
    }

    /** What one body holds of the budget. */
    public final class Share implements AutoCloseable {
        private final Runnable onDropped;
        private long bytes;
        private boolean isDropped;

        private Share(Runnable onDropped) {
            this.onDropped = onDropped;
        }

        /** Returns false if the body has been dropped, or if there is no room for this size. */
        public boolean growTo(long size) {
            List<Share> dropped = new ArrayList<>();
            boolean fits;
            synchronized (BodyBudget.this) {
                if (!isDropped && size > Math.max(bytes, FREE_BYTES)) {
                    used += size - bytes;
                    bytes = size;
                    makeRoom(dropped);
                }
                fits = !isDropped;
            }
            dropped.forEach(other -> other.onDropped.run());
            return fits;
        }

        private void makeRoom(List<Share> dropped) {
            while (used > maxBytes) {
                Share oldest = arriving.stream()
                        .filter(share -> share.bytes > 0 && draining < maxBytes)
                        .findFirst()
                        .orElse(this);
                oldest.drop();
                if (oldest != this) {
                    dropped.add(oldest);
                }
            }
        }

        private void drop() {
            if (!isDropped) {
                isDropped = true;
                arriving.remove(this);
                used -= bytes;
                draining += bytes;
            }
        }

        /** Keeps a complete body from being dropped. Returns false if that has already happened. */
        public boolean complete() {
            synchronized (BodyBudget.this) {
                arriving.remove(this);
                return !isDropped;
            }
        }

        @Override
        public void close() {
            synchronized (BodyBudget.this) {
                drop();
                draining -= bytes;
                bytes = 0;
            }
        }
    }
}
