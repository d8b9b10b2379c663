package dev.bookpost.domain.studio.booking;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.studio.profile.Studio;
import dev.bookpost.domain.studio.refusal.Refusal;
import dev.bookpost.domain.studio.time.Slot;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** The studio, and what can be booked there. */
public interface ResourceRepository {

    Studio studio();

    /** Until the transaction ends nobody else changes the studio. */
    Studio lockStudio();

    void save(Studio studio);

    /** A PNG file. Empty: the studio has none. */
    Optional<byte[]> logo();

    void saveLogo(byte[] png);

    /** In the order in which they were added. */
    Page<Resource> list(boolean archived, Page.Request page);

    /** @throws Refusal if there is none */
    Resource get(UUID id);

    /** Like {@link #get}, but empty if there is none. */
    default Optional<Resource> find(UUID id) {
        try {
            return Optional.of(get(id));
        } catch (Refusal notFound) {
            return Optional.empty();
        }
    }

    /** Until the transaction ends nobody else books this resource, so what is free now stays free. */
    Resource lock(UUID id);

    /** Adds it, or writes what changed in one that was locked. */
    void save(Resource resource);

    /** Locks the resources in a fixed order, together with all that might share a teacher or room with them. */
    List<Resource> lockWithShared(Collection<UUID> ids);

    /** Locks a resource, and keeps others from taking a teacher or room during the slots and their breaks. Returns what it locked. */
    List<Resource> lockDuring(UUID id, List<Slot> slots);

    /** Reads existing resources together, and returns a lookup for exactly these ids. */
    Function<UUID, Resource> lookupOf(Stream<UUID> ids);

    /** Returns every resource, with the archived ones last. */
    List<Resource> all();
}
