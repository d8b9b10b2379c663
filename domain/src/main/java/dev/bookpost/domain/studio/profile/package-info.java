/**
 * How the studio presents itself: its name and address, its colour, and its own words in emails. Start at {@code Studio}.
 */
package dev.bookpost.domain.studio.profile;
