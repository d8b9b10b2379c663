/**
 * Reads and stores what {@link dev.bookpost.domain.studio.heldseats} decides, whose overview has an example. {@code ChangedSessions}
 * stores the result of an edit, {@code HeldSeatReader} reads it in a transaction, and {@code OwnHeldSeats} reads it for a member's pages.
 */
package dev.bookpost.application.studio.heldseats;
