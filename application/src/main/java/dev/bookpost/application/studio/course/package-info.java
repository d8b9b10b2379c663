/**
 * Lists and takes the dates of a course. {@code CourseDates} tells which of them a member can book, and {@code CourseSeats} books those
 * as a series. {@code Courses}, in {@code series}, is the use case that pages call.
 *
 * <p>For example, Ann is new, and asks for six Tuesdays, of which the third is full. Her address is unconfirmed, so she holds only the first.
 * When she confirms it, she gets the other four too, and one email lists the five and names the third.
 */
package dev.bookpost.application.studio.course;
