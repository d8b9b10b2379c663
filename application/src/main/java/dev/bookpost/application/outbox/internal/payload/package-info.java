/**
 * Reads the sender, and which emails are siblings, from stored contents without parsing them.
 */
package dev.bookpost.application.outbox.internal.payload;
