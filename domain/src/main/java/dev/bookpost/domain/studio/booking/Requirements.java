package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.text.Typed;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** What a booking of a resource needs besides a free seat. An empty teacher or room means that it needs none. */
@NullMarked
public record Requirements(boolean pass, String teacher, String room) {
    public static final Requirements NONE = new Requirements(false, "", "");
    /** Whether other resources can compete for its teacher or room. */
    public boolean isShared() {
        return !teacher.isEmpty() || !room.isEmpty();
    }
    /** Validates the name of a teacher or room, which may be blank. */
    public static String name(String typed) {
        return typed.isBlank()
                ? ""
                : Typed.line(typed, 100).orElseThrow(() -> new Refusal(Map.of("teacher", "fault.name")));
    }
}
