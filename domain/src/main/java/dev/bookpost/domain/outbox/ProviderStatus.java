package dev.bookpost.domain.outbox;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a provider behaved when it was last used. If several processes send, it shows the worst state that any of them
 * reports.
 *
 * <p>A process learns that the primary has recovered only by sending an email. If it has used the fallback during an
 * outage and is then idle, it shows the fallback as active until its next email. The fallback's state is
 * {@link RelayState#UNKNOWN} unless it was used during the primary's current outage or in the last 15 minutes.
 *
 * @param name {@code smtp}, a provider such as {@code ses} or {@code sendgrid}, {@code capture}, or {@code custom} for your
 *     own gateway. A fallback with the primary's name ends in {@code -fallback}
 * @param fallback whether it is the fallback, not the primary
 * @param state whether it accepts emails, and if not, why. It is {@link RelayState#UNKNOWN} for a fallback that has not
 *     been needed lately
 * @param active whether new emails go to it
 * @param since when its state or {@code active} last changed
 * @param lastError the reply or error that explains its state, or null while it works
 */
@NullMarked
public record ProviderStatus(
        String name,
        boolean fallback,
        RelayState state,
        boolean active,
        Instant since,
        @Nullable String lastError) {}
