package dev.bookpost.http.server;

import dev.bookpost.application.outbox.bounces.BodyBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Invocable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Charges every request body to one budget while a route reads it. A body that is dropped fails its read. */
@NullMarked
final class Uploads extends Handler.Wrapper {
    /** Parsed bodies take about three times this. */
    private static final int MAX_BYTES = 8 * 1024 * 1024;

    /** Only imports, which follow a login, and webhooks, which have their own budget, read more than this. */
    private static final int CHARGED_BYTES = 256 * 1024;

    /** A form's field, or a line of a multipart header, becomes several objects however short it is. */
    private static final int BYTES_PER_FIELD = 48;

    private final BodyBudget budget;

    Uploads(int maxArriving) {
        budget = new BodyBudget(MAX_BYTES, maxArriving);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        return super.handle(new Upload(request, response), response, callback);
    }

    /** The request should be repeated later. */
    static final class DroppedException extends IOException {
        private static final long serialVersionUID = 1;

        private DroppedException() {
            super("Too many large or slow requests are arriving at once.");
        }
    }

    /**
     * Only the thread that reads a body may fail it. Jetty's {@code fail} parses what has arrived, and acts on whichever
     * request has the connection at that moment. A drop therefore only wakes the reader, whose next read fails.
     */
    private final class Upload extends Request.Wrapper {
        private final Response response;
        private final Lock lock = new ReentrantLock();
        private @Nullable Runnable waitingReader; // guarded by the lock
        private volatile boolean isDropped;
        private BodyBudget.@Nullable Share share;
        private long length;
        private long cost;

        Upload(Request request, Response response) {
            super(request);
            this.response = response;
        }

        @Override
        public Content.@Nullable Chunk read() {
            if (isDropped) {
                return failRead();
            }
            BodyBudget.Share held = share();
            Content.Chunk chunk = super.read();
            if (chunk == null || Content.Chunk.isFailure(chunk)) {
                return chunk;
            }
            charge(chunk.getByteBuffer());
            if (held.growTo(Math.min(cost, MAX_BYTES / 4)) && (!chunk.isLast() || held.complete())) {
                return chunk;
            }
            chunk.release();
            return failRead();
        }

        private Content.Chunk failRead() {
            if (!response.isCommitted()) { // or the client might send its next request on a connection that is closing
                response.getHeaders().put(HttpFields.CONNECTION_CLOSE);
            }
            DroppedException dropped = new DroppedException();
            fail(dropped);
            return Content.Chunk.from(dropped);
        }

        @Override
        public void demand(Runnable reader) {
            lock.lock(); // Jetty's demand parses too, so a woken reader must wait until it returns
            try {
                waitingReader = reader;
                super.demand(Invocable.from(Invocable.getInvocationType(reader), this::wakeReader));
            } finally {
                lock.unlock();
            }
            if (isDropped) { // since its last read
                Thread.startVirtualThread(this::wakeReader);
            }
        }

        private BodyBudget.Share share() {
            if (share != null) {
                return share;
            }
            BodyBudget.Share opened = budget.open(this::drop);
            Request.addCompletionListener(this, failure -> opened.close());
            share = opened;
            return opened;
        }

        /** Another request's thread calls this, and must neither wait for this request nor run its code. */
        private void drop() {
            isDropped = true;
            Thread.startVirtualThread(this::wakeReader);
        }

        private void wakeReader() {
            Runnable reader;
            lock.lock();
            try {
                reader = waitingReader;
                waitingReader = null;
            } finally {
                lock.unlock();
            }
            if (reader != null) {
                reader.run();
            }
        }

        private void charge(ByteBuffer bytes) {
            for (int i = bytes.position(); i < bytes.limit() && length < CHARGED_BYTES; i++, length++) {
                cost += bytes.get(i) == '&' || bytes.get(i) == '\n' ? BYTES_PER_FIELD : 1;
            }
        }
    }
}
