package dev.bookpost.domain.outbox;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a provider behaved when it was last used.
 *
 * @param fallback whether it is the fallback, not the primary
 * @param state {@link RelayState#UNKNOWN} for a fallback that has not been needed yet
 * @param active whether new emails go to it
 * @param since when its state or {@code active} last changed
 */
@NullMarked
public record ProviderStatus(
        String name,
        boolean fallback,
        RelayState state,
        boolean active,
        Instant since,
        @Nullable String lastError) {}
