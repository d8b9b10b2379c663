package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.domain.studio.hours.BookingWindow;
import dev.bookpost.domain.studio.member.Role;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets requests for one resource wait for their turn in this process, where waiting holds no database connection. The
 * lock in the database still decides who gets a seat.
 *
 * <p>When a time turns out to be full, everyone who was already waiting for the same time gets that answer. It is never
 * stale, because the database was read after they asked.
 */
@NullMarked
public final class BookingQueue {

    private static final int MAX_WAITING_PER_RESOURCE = 200;

    /** Higher than the limit for one resource, so that a rush on one class leaves room for other bookings. */
    private static final int MAX_WAITING = 250;

    private static final long MAX_WAIT_SECONDS = 10;

    /** Everything that decides whether a time is full, and which alternatives are offered. */
    public record Request(UUID resourceId, Slot slot, Role role, BookingWindow window) {}

    private record Full(Request request, long checkedAt, Refusal refusal) {}

    private static final class Line {
        final Lock turn = new ReentrantLock(true);
        int length;

        @Nullable
        Full lastFull;
    }

    private final Map<UUID, Line> lines = new HashMap<>();
    private final AtomicLong sequence = new AtomicLong();
    private int waiting;

    /**
     * Runs the attempt when it is this request's turn.
     *
     * @param isRepeat whether the request has already made a booking, which it must get back even if the time is full
     */
    public <T> T book(Request request, Supplier<T> attempt, BooleanSupplier isRepeat) {
        long arrivedAt = sequence.incrementAndGet();
        Line line = join(request.resourceId());
        Full known;
        try {
            awaitTurn(line);
            try {
                known = line.lastFull;
                if (known == null
                        || known.checkedAt() < arrivedAt
                        || !known.request().equals(request)) {
                    return attemptAndRemember(line, request, attempt);
                }
            } finally {
                line.turn.unlock();
            }
        } finally {
            leave(request.resourceId(), line);
        }
        if (isRepeat.getAsBoolean()) {
            return attempt.get();
        }
        throw known.refusal();
    }

    private <T> T attemptAndRemember(Line line, Request request, Supplier<T> attempt) {
        long checkedAt = sequence.incrementAndGet();
        try {
            return attempt.get();
        } catch (Refusal refusal) {
            if (refusal.isSlotFull()) {
                line.lastFull = new Full(request, checkedAt, refusal);
            }
            throw refusal;
        }
    }

    private static void awaitTurn(Line line) {
        try {
            if (line.turn.tryLock(MAX_WAIT_SECONDS, TimeUnit.SECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new Refusal(Refusal.Code.UNAVAILABLE);
    }

    private synchronized Line join(UUID resourceId) {
        if (waiting >= MAX_WAITING) {
            throw new Refusal(Refusal.Code.UNAVAILABLE);
        }
        Line line = lines.computeIfAbsent(resourceId, id -> new Line());
        if (line.length >= MAX_WAITING_PER_RESOURCE) {
            throw new Refusal(Refusal.Code.UNAVAILABLE);
        }
        line.length++;
        waiting++;
        return line;
    }

    private synchronized void leave(UUID resourceId, Line line) {
        line.length--;
        waiting--;
        if (line.length == 0) {
            lines.remove(resourceId);
        }
    }
}
