/** Books the same time every week, in {@code WeeklySeries}. {@code Courses} books the dates of a course as such a series. */
package dev.bookpost.application.studio.series;
