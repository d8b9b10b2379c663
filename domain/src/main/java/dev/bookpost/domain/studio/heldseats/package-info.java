/**
 * Decides which new session of a class replaces an old one, in {@code SessionMatcher}. The package of the same name in
 * {@code application} holds the seats there.
 */
package dev.bookpost.domain.studio.heldseats;
