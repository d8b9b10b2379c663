/** Writes and reads the JSON in which an application's email is stored. Start at {@code Payloads}. */
package dev.bookpost.smtp.outbox.payload;
