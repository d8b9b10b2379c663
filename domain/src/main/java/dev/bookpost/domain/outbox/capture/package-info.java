/** The ports for emails that are stored instead of being sent, and for previews. */
package dev.bookpost.domain.outbox.capture;
