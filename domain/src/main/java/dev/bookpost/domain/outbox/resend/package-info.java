/** The port and the values for keeping the contents of finished emails, and for resending or dismissing undelivered ones. */
package dev.bookpost.domain.outbox.resend;
