package dev.bookpost.spring;

import dev.bookpost.outbox.MailOutboxBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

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
        @Nullable String from,
        @Nullable String secretKey,
        @Nullable URI alertWebhookUrl,
        @DefaultValue("true") boolean migrate,
        @DefaultValue("true") boolean dispatch,
        boolean mailSender,
        @Nullable String mailSenderBean,
        @DefaultValue("2") int spareConnections,
        @DefaultValue("10s") Duration shutdownWait) {

    static OutboxProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate("bookpost.outbox", OutboxProperties.class);
    }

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
        Optional.ofNullable(secretKey).ifPresent(builder::secretKey);
        Optional.ofNullable(alertWebhookUrl).ifPresent(builder::alertWebhook);
        if (!migrate) {
            builder.skipMigrations();
        }
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return "bookpost.outbox";
    }
}
