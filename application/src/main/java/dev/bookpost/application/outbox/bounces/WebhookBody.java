package dev.bookpost.application.outbox.bounces;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.NullMarked;

/**
 * Reads one webhook's body within a budget, which it holds until it is closed. A blocked read cannot be interrupted, so
 * the body is kept in chunks that another thread can discard.
 */
@NullMarked
final class WebhookBody implements AutoCloseable {
    /** Four times the largest message that Amazon SNS delivers. */
    static final int MAX_BYTES = 1024 * 1024;

    /** Amazon SNS waits no longer for our reply. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final String NO_ROOM = "Too many large requests are arriving at once.";

    private final Queue<byte[]> chunks = new ConcurrentLinkedQueue<>();
    private final BodyBudget.Share share;
    private final InstantSource clock;

    WebhookBody(BodyBudget budget, InstantSource clock) {
        share = budget.open(this::close);
        this.clock = clock;
    }

    /** Returns nothing if the body is too large. */
    Optional<byte[]> read(InputStream in) throws IOException {
        Instant deadline = clock.instant().plus(TIMEOUT);
        byte[] chunk = new byte[BodyBudget.FREE_BYTES];
        int size = 0;
        while (size <= MAX_BYTES) {
            int filled = size % chunk.length;
            int count = in.read(chunk, filled, chunk.length - filled);
            if (count < 0) {
                return Optional.of(join(chunk, size));
            }
            size += count;
            if (filled + count == chunk.length) {
                chunks.add(chunk.clone());
            }
            require(share.growTo(size), NO_ROOM);
            require(!clock.instant().isAfter(deadline), "The request took more than 15 seconds to arrive.");
        }
        return Optional.empty();
    }

    private byte[] join(byte[] last, int size) throws IOException {
        require(share.complete(), NO_ROOM);
        ByteBuffer body = ByteBuffer.allocate(size);
        chunks.forEach(body::put);
        chunks.clear();
        return body.put(last, 0, body.remaining()).array();
    }

    private static void require(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw new IOException(problem);
        }
    }

    @Override
    public void close() {
        chunks.clear();
        share.close();
    }
}
