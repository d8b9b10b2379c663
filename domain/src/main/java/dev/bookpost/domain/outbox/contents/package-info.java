/** The parts of a stored email, and their limits. Start with {@code Envelope}. */
package dev.bookpost.domain.outbox.contents;
