/**
 * Edits the studio and what can be booked there. Start at {@code Resources}. {@code Branding} edits the look and the words
 * of its emails.
 */
package dev.bookpost.application.studio.resource;
