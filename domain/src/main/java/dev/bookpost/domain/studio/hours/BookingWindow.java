package dev.bookpost.domain.studio.hours;

import org.jspecify.annotations.NullMarked;

/** Whether a resource's notice period and booking horizon apply to a request. Only operators can override them. */
@NullMarked
public enum BookingWindow {
    ENFORCED,
    OVERRIDDEN
}
