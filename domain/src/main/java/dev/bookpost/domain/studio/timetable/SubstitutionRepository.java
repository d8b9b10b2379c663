package dev.bookpost.domain.studio.timetable;

import dev.bookpost.domain.studio.booking.Substitution;
import dev.bookpost.domain.studio.time.Slot;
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
