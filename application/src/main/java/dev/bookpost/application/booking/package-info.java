/**
 * Makes and changes bookings. {@code docs/architecture.md} has the order of the locks.
 *
 * <p>Bookings, moves, cancellations, approvals, attendance, series and waitlists use {@code Transactions.callAsWriter}, which leaves up
 * to two connections for readers ({@code LimitedTransactions}). Cancelling a whole class does not wait in that queue. The steps of a change
 * share what they have read through {@code BookingLocks.facts()}, and pass arguments to the listeners through {@code ChangeNotes}.
 * {@code RoundTripsTest} limits the round trips of each request.
 *
 * <p>Editing a resource or moving a class can free any time, so it locks everyone who waits for a locked resource. The review of the
 * waitlists takes the wide lock only if it has something to change. If the listeners are not those of {@code StudioLifecycle}, every change
 * takes the wide lock, and includes all waiting members unless it only takes a seat.
 *
 * <p>The lock on a resource lets Java look for a free unit. Each booking occupies a numbered unit, and the {@code no_double_booking}
 * exclusion constraint keeps two bookings off the same one. When a request fits the capacity but no single unit is free throughout, later
 * bookings change units, with no email and no new revision. A no-show keeps its unit, so a walk-in who takes that seat gets one above the
 * capacity ({@code NoShows}). Alternatives to a refused time are searched in a second transaction, after the locks are released.
 */
package dev.bookpost.application.booking;
