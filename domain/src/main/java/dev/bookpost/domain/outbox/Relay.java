package dev.bookpost.domain.outbox;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The state of the mail server or provider, since when it has been so, and its last error. */
@NullMarked
public record Relay(
        RelayState state, @Nullable Instant since, @Nullable String lastError) {}
