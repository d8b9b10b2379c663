package dev.bookpost.http.studio.csv;

import java.time.LocalDate;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** A date whose order the other dates in its column do not decide, with its possible readings. */
@NullMarked
public record DateQuestion(long line, String text, Map<DateOrder, LocalDate> readings) {}
