/**
 * Reads the sender, and which emails are copies of one message, from stored contents without parsing them.
 */
package dev.bookpost.application.outbox.internal.payload;
