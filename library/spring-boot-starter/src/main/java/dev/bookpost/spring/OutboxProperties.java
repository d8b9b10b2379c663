package dev.bookpost.spring;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.outbox.MailOutboxBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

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
        @Nullable String fromName,
        @Nullable String url,
        @Nullable String fallbackUrl,
        @Nullable List<String> allowedRecipients,
        @Nullable String secretKey,
        @Nullable URI alertWebhookUrl,
        @DefaultValue("true") boolean migrate,
        @DefaultValue("true") boolean dispatch,
        boolean mailSender,
        @Nullable String mailSenderBean,
        boolean asyncAfterCommit,
        @DefaultValue List<String> asyncBeans,
        @Nullable String dataSource,
        @Nullable String expireAfter,
        @DefaultValue("2") int spareConnections,
        @DefaultValue("10s") Duration shutdownWait) {

    static OutboxProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate("bookpost.outbox", OutboxProperties.class);
    }

    /** Whether the provider is {@code capture://default}. */
    boolean capturesAll() {
        return url != null && url.strip().toLowerCase(Locale.ROOT).startsWith("capture:");
    }

    /** The application's own outbox bean ignores these properties, and a customizer can replace the URL. */
    void requireCaptureIn(CaptureMode actual) {
        if (capturesAll() ? actual != CaptureMode.ALL : allowedRecipients != null && actual == CaptureMode.OFF) {
            throw new OutboxSetupException(
                    "The outbox ignores bookpost.outbox." + (capturesAll() ? "url" : "allowed-recipients")
                            + ", and would send emails that should be captured.",
                    "Set the same option in your MailOutbox bean or MailOutboxCustomizer, or remove the property.");
        }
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
        if (from != null) {
            set("from", () -> builder.from(from));
        }
        setText("from-name", fromName, name -> {
            if (from == null) {
                throw new IllegalArgumentException("Also set bookpost.outbox.from.");
            }
            builder.from(from, name);
        });
        Optional.ofNullable(secretKey).ifPresent(builder::secretKey);
        Optional.ofNullable(alertWebhookUrl).ifPresent(builder::alertWebhook);
        setText("url", url, builder::url);
        setText("fallback-url", fallbackUrl, builder::fallbackUrl);
        if (allowedRecipients != null) {
            set("allowed-recipients", () -> builder.allowedRecipients(allowedRecipients.toArray(String[]::new)));
        }
        if (!migrate) {
            builder.skipMigrations();
        }
    }

    /** An empty value counts as absent, so that a profile can unset one. */
    static void setText(String name, @Nullable String value, Consumer<String> setter) {
        if (StringUtils.hasText(value)) {
            set(name, () -> setter.accept(value));
        }
    }

    /** Runs a call to the builder, and names the property if its value is refused. */
    static void set(String name, Runnable call) {
        try {
            call.run();
        } catch (IllegalArgumentException e) {
            throw new OutboxSetupException("bookpost.outbox." + name + " is invalid.", String.valueOf(e.getMessage()));
        }
    }

    /** Leaves out the secrets. */
    @Override
    public String toString() {
        return "bookpost.outbox";
    }
}
