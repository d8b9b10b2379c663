/** What the console and the alerts say about stops, delays and lost emails. Start with {@code Headline} and {@code Losses}. */
package dev.bookpost.domain.outbox.health;
