/**
 * Applies the rules of {@code domain.outbox.origins} to a dispatcher. {@code OriginClaims} keeps it to the emails that it may
 * claim. An operator's hand-over is in {@code operations}.
 */
package dev.bookpost.application.outbox.origins;
