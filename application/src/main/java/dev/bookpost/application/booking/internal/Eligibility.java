package dev.bookpost.application.booking.internal;

import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.booking.Resource;
import dev.bookpost.domain.booking.Slot;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Judges any number of times for some members, from facts about them that were read once. */
@NullMarked
public interface Eligibility {

    /** Returns why the member could not take a free seat. */
    Optional<Refusal.Code> objectionTo(UUID memberId, Resource resource, Slot slot);
}
