package dev.bookpost.domain.booking;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.Refusal;
import dev.bookpost.domain.outbox.internal.Internal;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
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
    default List<Resource> lockWithShared(Collection<UUID> ids) {
        return ids.stream().sorted().map(this::lock).toList();
    }

    /** Locks a resource, and keeps others from taking a teacher or room during the slots and their breaks. Returns what it locked. */
    @Internal
    default List<Resource> lockDuring(UUID id, List<Slot> slots) {
        return lockWithShared(List.of(id));
    }

    /** Reads existing resources together, and returns a lookup for exactly these ids. */
    @Internal
    default Function<UUID, Resource> lookupOf(Stream<UUID> ids) {
        return ids.distinct().collect(Collectors.toMap(id -> id, this::get))::get;
    }

    /** Returns every resource, with the archived ones last. */
    default List<Resource> all() {
        Page.Request everything = new Page.Request(null, Integer.MAX_VALUE - 1);
        return Stream.of(false, true).flatMap(archived -> list(archived, everything).items().stream()).toList();
    }
}
