/** Serves the private calendar subscriptions. Start at {@code CalendarFeeds}. */
package dev.bookpost.application.studio.calendar;
