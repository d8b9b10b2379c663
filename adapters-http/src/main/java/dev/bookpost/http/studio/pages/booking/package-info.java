/**
 * The pages on which members choose a time, book it and change their bookings. Start at {@code ResourcePages}, which leads
 * to {@code ChoicePages}.
 */
package dev.bookpost.http.studio.pages.booking;
