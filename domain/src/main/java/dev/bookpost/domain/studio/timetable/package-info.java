/** Changes to a class's hours and teachers. {@code SessionMatcher} decides which new session replaces an old one. */
package dev.bookpost.domain.studio.timetable;
