/** Books the same time every week, which is also how a course is booked. Start at {@code WeeklySeries}. */
package dev.bookpost.application.studio.series;
