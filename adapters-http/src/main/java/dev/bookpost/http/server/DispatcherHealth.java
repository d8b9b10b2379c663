package dev.bookpost.http.server;

import dev.bookpost.domain.outbox.CaptureMode;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The state of this process's dispatchers.
 *
 * @param stuck whether a call to the database has been blocking one for too long
 * @param stalled whether one has made no progress for a minute although emails are waiting
 * @param hasUnwrittenResults whether a restart would repeat emails, in which case a stall must not cause one
 * @param servesRequests whether this process also serves pages and the API, which a stall must not take offline
 * @param capture which emails it stores instead of sending them
 * @param delayedEmails how many a failure is delaying. It reads the database
 */
@NullMarked
public record DispatcherHealth(
        BooleanSupplier stuck,
        BooleanSupplier stalled,
        BooleanSupplier hasUnwrittenResults,
        boolean servesRequests,
        CaptureMode capture,
        IntSupplier delayedEmails) {}
