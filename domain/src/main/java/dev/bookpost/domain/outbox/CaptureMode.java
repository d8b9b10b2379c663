package dev.bookpost.domain.outbox;

import org.jspecify.annotations.NullMarked;

/** Which emails a process stores in the outbox's database instead of sending them. */
@NullMarked
public enum CaptureMode {
    /** All emails are sent. */
    OFF,
    /** Emails are captured unless their recipient is on the allow-list. */
    ALLOW_LIST,
    /** No email is sent, because the provider is {@code capture://default}. */
    ALL
}
