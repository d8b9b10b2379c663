package dev.bookpost.domain.booking;

import dev.bookpost.domain.Page;
import dev.bookpost.domain.Refusal;
import java.util.Optional;
import java.util.UUID;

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
}
