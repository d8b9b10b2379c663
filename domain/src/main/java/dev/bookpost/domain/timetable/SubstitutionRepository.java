package dev.bookpost.domain.timetable;

import dev.bookpost.domain.booking.Slot;
import dev.bookpost.domain.booking.Substitution;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Stores substitute teachers. Change them only while the resource is locked. */
@NullMarked
public interface SubstitutionRepository {
    List<Substitution> during(Slot period);

    void add(Substitution substitution);

    void removeOverlapping(UUID resourceId, Slot period);
}
