/**
 * Waitlist entries and their ports. {@code Freed} names the times that a change may give to the people who are waiting.
 */
package dev.bookpost.domain.studio.waitlist;
