/**
 * An email as it is enqueued and stored, with its limits and its encryption. {@code NewMessage} is an application's email,
 * and {@code NewMail} is one that is rendered when it is sent.
 */
package dev.bookpost.domain.outbox.contents;
