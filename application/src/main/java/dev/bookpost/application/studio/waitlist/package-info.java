/**
 * Lets members wait for a seat, and gives them one that is freed. Start at {@code Waitlists}. {@code WaitlistPromotion}
 * fills a freed seat, and {@code WaitlistPriority} keeps others from taking it.
 */
package dev.bookpost.application.studio.waitlist;
