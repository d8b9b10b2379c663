/** What the console and the alerts say about stops, delays and lost emails. Start with {@code Headline} and {@code Losses}. */
@NullMarked
package dev.bookpost.domain.outbox.internal.health;

import org.jspecify.annotations.NullMarked;
