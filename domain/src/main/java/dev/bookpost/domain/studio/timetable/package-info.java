/** The ports for substitute teachers, and for what changes to a class's hours have left for staff to decide. */
package dev.bookpost.domain.studio.timetable;
