/** The SQL for kept contents, copies and open losses that all databases share. Start at {@code SqlResendRepository} and {@code SqlLossRepository}. */
package dev.bookpost.persistence.outbox.sql;
