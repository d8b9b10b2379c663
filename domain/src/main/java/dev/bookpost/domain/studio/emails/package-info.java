/**
 * The stored contents of the emails about bookings and accounts, and the calendar entry that they carry. Start at
 * {@code BookingMails} or {@code MemberMails}.
 */
package dev.bookpost.domain.studio.emails;
