package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.studio.time.Slot;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Another teacher takes over a resource for one period. */
@NullMarked
public record Substitution(UUID resourceId, Slot slot, String teacher) {}
