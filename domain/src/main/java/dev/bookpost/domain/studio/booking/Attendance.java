package dev.bookpost.domain.studio.booking;

import org.jspecify.annotations.NullMarked;

/** Whether a member came to a confirmed booking. */
@NullMarked
public enum Attendance {
    PRESENT,
    NO_SHOW
}
