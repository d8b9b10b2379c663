/** The week across all classes, with substitute teachers and cancelled sessions. Start at {@code Timetable}. */
package dev.bookpost.application.studio.timetable;
