/** The port and the values for keeping the contents of finished emails, and for sending them again. */
package dev.bookpost.domain.outbox.internal.resend;
