/**
 * Writes bookings under their locks. {@code BookingLifecycle} is the only class that does, and it tells each {@code BookingListener}
 * in the same transaction.
 *
 * <h2>The order of the locks</h2>
 *
 * <ol>
 *   <li>The studio row, when editing the studio, adding a resource, changing a role, deleting an account, or creating an API token or the
 *       first operator. An import takes an advisory lock instead.
 *   <li>The id of a new booking that has an idempotency key.
 *   <li>Resources, by id.
 *   <li>The schedule of teachers and rooms, and then its hours in ascending order.
 *   <li>Members, by id in Java's order, which differs from PostgreSQL's. They include the people who wait for a time that the change frees.
 *   <li>Bookings.
 *   <li>Outbox rows.
 * </ol>
 *
 * <p>There are two exceptions. If a member books another resource while their account is being confirmed or deleted, that resource is
 * locked after the member. An edit that gives a resource its first teacher or room takes the wide lock after that resource and its waiting
 * members. A deadlock retries the transaction.
 *
 * <h2>Hour locks and the wide lock</h2>
 *
 * <p>Steps 2 and 4 are advisory locks that end with the transaction ({@code ScheduleLocks}). A resource that names a teacher or room is
 * locked in one of two ways:
 *
 * <ul>
 *   <li><b>Hour locks</b> cover the resource, the schedule in shared mode, and each UTC hour that the change touches, with its break. A
 *       move locks both its times. They are taken for booking, moving, cancelling, joining a waitlist, deciding on a request, accepting an
 *       offer, attendance, and emailing the current details.
 *   <li><b>The wide lock</b> covers all resources that name a teacher or room, and the schedule exclusively. It is taken for series,
 *       expired holds, cancelling a class, substitutes, announcements, confirming an address, erasure, and editing a resource.
 * </ul>
 *
 * <p>Leaving a waitlist frees no seat, so it locks only the resource's row. Hour locks are never widened. {@code NarrowChanges} lists the
 * cases in which it rolls back, and starts again with the wide lock.
 *
 * <p>A change names the times that it frees ({@code Freed}), and only the people who wait for those are locked and promoted. Anyone else
 * who becomes eligible is promoted by {@code Waitlists.review} within five seconds, and {@code WaitlistPriority} keeps their seat until
 * then.
 *
 * <h2>Connections and seats</h2>
 *
 * <p>Bookings, moves, cancellations, approvals, attendance, series and waitlists use {@code Transactions.callAsWriter}, which leaves up
 * to two connections for readers ({@code LimitedTransactions}). Cancelling a whole class does not wait in that queue. The steps of a change
 * share what they have read through {@code BookingLocks.facts()}, and pass arguments to the listeners through {@code ChangeNotes}.
 * {@code RoundTripsTest} limits the round trips of each request.
 *
 * <p>Editing a resource or moving a class can free any time, so it locks everyone who waits for a locked resource. The review of the
 * waitlists takes the wide lock only if it has something to change.
 *
 * <p>The lock on a resource lets Java look for a free unit. Each booking occupies a numbered unit, and the {@code no_double_booking}
 * exclusion constraint keeps two bookings off the same one. When a request fits the capacity but no single unit is free throughout, later
 * bookings change units, with no email and no new revision. A no-show keeps its unit, so a walk-in who takes that seat gets one above the
 * capacity ({@code NoShows}). Alternatives to a refused time are searched in a second transaction, after the locks are released.
 */
package dev.bookpost.application.studio.lifecycle;
