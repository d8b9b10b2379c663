/**
 * Holds seats in a class's new sessions for the members who are still booked at its old times. {@code HeldSeats} owns that rule, and
 * nothing in this package reads or writes the database.
 *
 * <p>For example, Monday's class has three seats, and staff move it from 9:00 to 10:00. Ann and Bo are booked at 9:00.
 *
 * <ol>
 *   <li><b>Staff save the hours.</b> {@code HeldSeats.afterEdit} decides that 10:00 replaces 9:00, and that pair is stored as a
 *       {@code Successor}. The bookings stay at 9:00.
 *   <li><b>Cleo opens the timetable.</b> {@code HeldSeats.addTo} counts two seats at 10:00 as taken, so she sees one left.
 *   <li><b>Ann opens her booking.</b> {@code SafeSessions} finds that her seat is guaranteed, so the page names 10:00. When she books
 *       that time, {@code HeldSeats.startsFor} shows that it is hers, and her booking moves instead of becoming a second one.
 *   <li><b>Staff move the bookings.</b> {@code MoveDecision} returns the successors that remain: none if Bo moved, or his if he had to stay.
 * </ol>
 *
 * <p>A start that stays keeps its own bookings: if 12:00 and 13:00 become 13:00 and 14:00, then 14:00 replaces 12:00. Every new session
 * within three days is a candidate. One that was already open to everyone before the edit holds no seats. If a class has only one
 * upcoming session before and after the edit, the new one replaces the old at any distance.
 *
 * <p>A hold ends when its bookings are moved or cancelled, or when the old time starts. The package of the same name in
 * {@code application} reads and stores the successors.
 */
package dev.bookpost.domain.studio.heldseats;
