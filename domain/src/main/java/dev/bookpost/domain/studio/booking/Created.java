package dev.bookpost.domain.studio.booking;

import org.jspecify.annotations.NullMarked;

/**
 * The result of a request with an idempotency key.
 *
 * @param <T> what the request creates
 * @param isReplay whether an earlier request with the same key had already created it
 */
@NullMarked
public record Created<T>(T value, boolean isReplay) {}
