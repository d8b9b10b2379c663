/**
 * Writes the emails about one booking or series, and enqueues them in the transaction of the change. Start at
 * {@code BookingEmails}.
 */
package dev.bookpost.application.studio.emails;
