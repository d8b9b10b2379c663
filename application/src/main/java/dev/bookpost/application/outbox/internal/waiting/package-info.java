/**
 * Keeps held emails cheap. {@code HeldEmails} lets all but a few of them sleep, wakes them when their failure is over, and
 * saves the mark that says why each email is waiting.
 */
package dev.bookpost.application.outbox.internal.waiting;
