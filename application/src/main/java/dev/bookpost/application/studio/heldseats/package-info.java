/**
 * Holds seats in a class's new sessions for the members who are still booked at its old times.
 *
 * <p>For example, Monday's class moves from 9:00 to 10:00, and Ann is booked at 9:00. {@code ChangedSessions} stores that
 * 10:00 replaces 9:00, and {@code SeatHolds} works out that it has a seat for her. Nobody else can take that seat until her
 * booking is moved or cancelled. {@code HeldSessions} and {@code OwnHeldSeats} find it for her, and {@code HeldSeats} in the
 * persistence adapter counts it as taken.
 */
package dev.bookpost.application.studio.heldseats;
