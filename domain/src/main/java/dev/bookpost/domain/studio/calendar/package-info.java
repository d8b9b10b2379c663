/** Private calendar subscriptions, and their port. */
package dev.bookpost.domain.studio.calendar;
