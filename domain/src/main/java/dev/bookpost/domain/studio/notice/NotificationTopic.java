package dev.bookpost.domain.studio.notice;

import org.jspecify.annotations.NullMarked;

/** What a staff member can ask to be emailed about. */
@NullMarked
public enum NotificationTopic {
    BOOKINGS,
    LATE_CANCELLATIONS,
    APPROVAL_REQUESTS
}
