/** The parts of a stored email, and their limits. Start with {@code Envelope}. */
@NullMarked
package dev.bookpost.domain.outbox.internal.storage;

import org.jspecify.annotations.NullMarked;
