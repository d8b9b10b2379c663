package dev.bookpost.application.directory.internal;

import dev.bookpost.domain.outbox.EmailAddress;
import java.time.LocalDate;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One validated line of a member list. An empty name or phone number, or a missing locale, keeps the stored value. */
@NullMarked
public record ImportLine(
        long number,
        Kind kind,
        String name,
        @Nullable EmailAddress email,
        String phone,
        @Nullable Locale locale,
        @Nullable Balance balance) {

    /** How likely the line is to describe a person. */
    public enum Kind {
        PERSON,
        /** Only the name is filled in, unlike on most other lines. It is imported unless staff skip it. */
        NAME_ONLY,
        /** It reads like a section heading or a note. It is skipped unless staff add it. */
        HEADING
    }

    /** What is left of a pass. The visits are null if the file gives no number, as for an unlimited membership. */
    public record Balance(
            @Nullable Integer visits, @Nullable LocalDate validUntil) {}
}
