package dev.bookpost.domain.studio.hours;

import org.jspecify.annotations.NullMarked;

/** Why a resource has no free time on a day. */
@NullMarked
public enum DayStatus {
    CLOSED,
    TOO_LATE,
    NOT_OPEN_YET,
    FULL
}
