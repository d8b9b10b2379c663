/** The SQL for kept contents and copies that all databases share. Start at {@code SqlResendRepository}. */
package dev.bookpost.persistence.outbox.internal.resend;
