package dev.bookpost.application.studio.lifecycle;

import dev.bookpost.domain.studio.booking.Resource;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Judges any number of times for some members, from facts about them that were read once. */
@NullMarked
public interface Eligibility {

    /** Returns why the member could not take a free seat. */
    Optional<Refusal.Code> objectionTo(UUID memberId, Resource resource, Slot slot);
}
