/**
 * Moves the bookings and waitlists that are left at a class's old times after its hours have changed. Start at
 * {@code ClassMoves}. Until then, the package {@code heldseats} keeps their seats.
 */
package dev.bookpost.application.studio.classmove;
