package dev.bookpost.spring;

import dev.bookpost.outbox.MailOutboxBuilder;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The {@code bookpost.outbox} properties. An absent one keeps the default of the builder. */
@NullMarked
record OutboxProperties(
        @Nullable String schema,
        @Nullable Integer connections,
        @Nullable Double maxPerSecond,
        @Nullable Integer maxAttempts,
        @Nullable Duration retryDelay,
        @Nullable Duration lease,
        @Nullable Duration pollInterval,
        @Nullable Duration retention,
        @Nullable String from) {

    void applyTo(MailOutboxBuilder builder) {
        Optional.ofNullable(schema).ifPresent(builder::schema);
        Optional.ofNullable(connections).ifPresent(builder::connections);
        Optional.ofNullable(maxPerSecond).ifPresent(builder::maxPerSecond);
        Optional.ofNullable(maxAttempts).ifPresent(builder::maxAttempts);
        Optional.ofNullable(retryDelay).ifPresent(builder::retryDelay);
        Optional.ofNullable(lease).ifPresent(builder::lease);
        Optional.ofNullable(pollInterval).ifPresent(builder::pollInterval);
        Optional.ofNullable(retention).ifPresent(builder::retention);
        Optional.ofNullable(from).ifPresent(builder::from);
    }
}
