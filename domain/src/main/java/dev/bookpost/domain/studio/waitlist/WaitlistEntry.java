package dev.bookpost.domain.studio.waitlist;

import dev.bookpost.domain.studio.time.Slot;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** A member who is waiting for a seat. Positions start at 1 for each start time. */
@NullMarked
public record WaitlistEntry(UUID id, UUID resourceId, UUID memberId, Slot slot, String note, int position) {}
