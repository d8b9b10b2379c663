/**
 * Looks up what a booking's own row does not say, such as its teacher, its pass and its course. Start at
 * {@code BookingFacts}. {@code Remarks} puts those facts into words for pages and emails.
 */
package dev.bookpost.application.studio.bookingfacts;
