/** Verifies and reads each provider's webhook requests. {@code ReportedEmail} has the rules that they share. */
package dev.bookpost.providers.outbox.events;
