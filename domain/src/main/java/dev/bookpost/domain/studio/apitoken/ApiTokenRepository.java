package dev.bookpost.domain.studio.apitoken;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Stores API tokens. */
@NullMarked
public interface ApiTokenRepository {

    void add(ApiToken token, byte[] digest);

    Optional<ApiToken> find(byte[] digest);

    /** Returns all tokens, oldest first, including those that have expired. */
    List<ApiToken> all();

    void recordUse(UUID id, Instant now);

    /** Returns whether there was such a token. */
    boolean remove(UUID id);

    void removeOwnedBy(UUID memberId);
}
