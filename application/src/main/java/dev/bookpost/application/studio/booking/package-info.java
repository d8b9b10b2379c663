/**
 * Makes, moves, cancels and approves bookings. Start at {@code Bookings}. {@code BookingNotifications} and {@code Reminders}
 * enqueue the emails that follow. The package {@code lifecycle} does the writing, and explains the locks.
 */
package dev.bookpost.application.studio.booking;
