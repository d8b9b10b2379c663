/**
 * Finds the times at which a resource can still be booked, and the bookings that closures affect. Start at
 * {@code SlotSearch}.
 */
package dev.bookpost.application.studio.availability;
