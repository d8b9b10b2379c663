/**
 * A {@code Booking}, the {@code Resource} that it takes, and their ports. {@code Occupancy} says which seats are free, and
 * {@code SharedSchedule} whether the teacher and the room are.
 */
package dev.bookpost.domain.studio.booking;
