/**
 * What the outbox and the studio share. Lists come as a {@link Page}: pass its {@code next} to the same method for the
 * following page, until that is null.
 */
package dev.bookpost.domain;
