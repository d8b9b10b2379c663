package dev.bookpost.domain.outbox.contents;

import static java.util.Objects.requireNonNullElse;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the code for an email's Message-ID in what a store has kept of it. */
@NullMarked
public final class StoredCodes {
    /** A queued sibling has the shared id in its {@link Envelope}. A sent one has it twice, as its id at the provider. */
    private static final Pattern SHARED_ID =
            Pattern.compile("\"sharedId\": ?\"([0-9a-f-]{36})\"|^([0-9a-f-]{36})\\.\\2$");

    private StoredCodes() {}

    /** Returns the code that the siblings of a message share, if this envelope or provider's id has one. */
    public static Optional<TrackingCode> sharedIn(@Nullable String stored) {
        return SHARED_ID
                .matcher(requireNonNullElse(stored, ""))
                .results()
                .findFirst()
                .map(match -> UUID.fromString(requireNonNullElse(match.group(1), match.group(2))))
                .map(id -> new TrackingCode(id, id));
    }
}
