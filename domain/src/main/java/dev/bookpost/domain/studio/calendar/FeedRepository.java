package dev.bookpost.domain.studio.calendar;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Stores calendar feeds with the digests of their tokens. */
@NullMarked
public interface FeedRepository {
    /** Replaces the owner's feed with the same scope and teacher, if there is one. */
    void put(Feed feed, String token);

    Optional<Feed> find(String token);

    List<Feed> of(UUID ownerId);

    void remove(UUID ownerId, UUID id);
}
