package dev.bookpost.domain.outbox.health;

import dev.bookpost.domain.outbox.RelayState;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a dispatcher tells operators about itself.
 *
 * @param sendsPerSecond how many emails the mail server has recently been accepting from it
 * @param slowSends how many of its sends are waiting for a slow reply
 */
@NullMarked
public record DispatcherReport(RelayState state, @Nullable String lastError, double sendsPerSecond, int slowSends) {}
