package dev.bookpost.domain.studio.calendar;

import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** A private calendar subscription. The teacher is empty unless the scope is {@code TEACHER}. */
@NullMarked
public record Feed(UUID id, UUID ownerId, Scope scope, String teacher) {
    /** Whose bookings a feed contains. */
    public enum Scope {
        MEMBER,
        TEACHER,
        STUDIO
    }
}
