package dev.bookpost.application.studio.series;

import dev.bookpost.domain.studio.refusal.Refusal.Code;
import dev.bookpost.domain.studio.time.Slot;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Rolls back a series that has dates which cannot be booked. */
@NullMarked
public final class SeriesConflicts extends RuntimeException {
    /** A date and the rule that it breaks. */
    public record Conflict(LocalDate date, Slot slot, Code code) {}

    private final transient List<Conflict> conflicts;

    SeriesConflicts(List<Conflict> conflicts) {
        super("Some dates cannot be booked", null, false, false);
        this.conflicts = List.copyOf(conflicts);
    }

    public List<Conflict> conflicts() {
        return conflicts;
    }
}
