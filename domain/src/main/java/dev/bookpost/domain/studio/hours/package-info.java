/**
 * When a resource can be booked. Start at {@code TimeRules}, which combines the {@code OpeningHours} with closures, lengths
 * and notice periods.
 */
package dev.bookpost.domain.studio.hours;
