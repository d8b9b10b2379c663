package dev.bookpost.spring.internal.config;

import dev.bookpost.domain.outbox.CaptureMode;
import dev.bookpost.outbox.MailOutboxBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.SimpleTypeConverter;
import org.springframework.beans.TypeMismatchException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The {@code bookpost.outbox} properties. An absent one keeps the default of the builder.
 *
 * @param schema Schema for the outbox's tables.
 * @param connections Number of emails that are sent at once.
 * @param maxPerSecond Rate limit for this process. By default, the outbox adapts to the server's replies.
 * @param maxAttempts Number of failed attempts after which an email is dead.
 * @param retryDelay Delay after a failed attempt.
 * @param lease Time after which another process takes over from one that crashed.
 * @param pollInterval How often to look for due emails.
 * @param retention How long history and deduplication keys are kept. Dead emails stay longer,
 *     unless they are sensitive or you set this.
 * @param keepContents How long a sent email can be read and resent, up to the retention period. By default, an
 *     application's emails are not kept, and the booking service's are kept for seven days. Zero keeps nothing, and
 *     deletes what is kept.
 * @param from Default sender. It is also the envelope sender of all emails, unless envelope-from or
 *     mail.smtp.from is set.
 * @param fromName Display name of the default sender.
 * @param url URL of the email provider (ses, resend, postmark, smtp or smtps), instead of spring.mail.host. It is a
 *     secret.
 * @param fallbackUrl URL of a provider to use while the primary one is down. It is a secret.
 * @param allowedRecipients Addresses and domains that may receive emails, such as ann@example.com,*@shop.example. All
 *     other emails are captured.
 * @param secretKey Random text of at least 32 characters that encrypts the contents of an application's queued and
 *     kept emails, and only the links in the booking service's.
 * @param alertWebhookUrl Webhook of a chat, such as Slack, that is told when sending stops, or emails are delayed or lost.
 * @param migrate Whether to create and upgrade the tables at startup.
 * @param migrationScript File to which the SQL of pending migrations is written, for a DBA to apply. The tables are then never
 *     migrated at startup.
 * @param dispatch Whether this process sends emails. If false, it only enqueues them.
 * @param mailSender Whether the application's JavaMailSender enqueues its messages instead of sending them.
 * @param mailSenderBean Name of the JavaMailSender bean that the outbox uses, if there are several.
 * @param dataSource Name of the DataSource bean that holds the outbox, if there are several.
 * @param expireAfter How long an email sent through JavaMailSender may wait, unless it has an X-Bookpost-Expires-In
 *     header. By default, it never expires.
 * @param spareConnections Maximum number of extra database connections for threads that already hold one, or find the
 *     pool full. With 0, they use the application's pool.
 * @param shutdownWait How long shutdown waits for due emails to be sent. Unless it is set, a job that ends by itself waits for its own emails.
 */
@ConfigurationProperties("bookpost.outbox")
@NullMarked
public record OutboxProperties(
        @Nullable String schema,
        @Nullable Integer connections,
        @Nullable Double maxPerSecond,
        @Nullable Integer maxAttempts,
        @Nullable Duration retryDelay,
        @Nullable Duration lease,
        @Nullable Duration pollInterval,
        @Nullable Duration retention,
        @Nullable Duration keepContents,
        @Nullable String from,
        @Nullable String fromName,
        @Nullable String url,
        @Nullable String fallbackUrl,
        @Nullable List<String> allowedRecipients,
        @Nullable String secretKey,
        @Nullable String alertWebhookUrl,
        @DefaultValue("true") boolean migrate,
        @Nullable String migrationScript,
        @DefaultValue("true") boolean dispatch,
        boolean mailSender,
        @Nullable String mailSenderBean,
        @Nullable String dataSource,
        @Nullable String expireAfter,
        @DefaultValue("2") int spareConnections,
        @DefaultValue("10s") Duration shutdownWait) {

    public static OutboxProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate("bookpost.outbox", OutboxProperties.class);
    }

    /** Whether the starter may change the tables. An application that asks for a script runs only reviewed SQL. */
    public boolean migratesAtStartup() {
        return migrate && !StringUtils.hasText(migrationScript);
    }

    /** Whether the provider is {@code capture://default}. */
    public boolean capturesAll() {
        return url != null && url.strip().toLowerCase(Locale.ROOT).startsWith("capture:");
    }

    /** The application's own outbox bean ignores these properties, and a customizer can replace the URL. */
    public void requireCaptureIn(CaptureMode actual) {
        if (capturesAll() ? actual != CaptureMode.ALL : allowedRecipients != null && actual == CaptureMode.OFF) {
            throw new OutboxSetupException(
                    "The outbox ignores bookpost.outbox." + (capturesAll() ? "url" : "allowed-recipients")
                            + ", and would send emails that should be captured.",
                    "Set the same option in your MailOutbox bean or MailOutboxCustomizer, or remove the property.");
        }
    }

    public void applyTo(MailOutboxBuilder builder) {
        Optional.ofNullable(schema).ifPresent(builder::schema);
        Optional.ofNullable(connections).ifPresent(builder::connections);
        Optional.ofNullable(maxPerSecond).ifPresent(builder::maxPerSecond);
        Optional.ofNullable(maxAttempts).ifPresent(builder::maxAttempts);
        Optional.ofNullable(retryDelay).ifPresent(builder::retryDelay);
        Optional.ofNullable(lease).ifPresent(builder::lease);
        Optional.ofNullable(pollInterval).ifPresent(builder::pollInterval);
        Optional.ofNullable(retention).ifPresent(builder::retention);
        Optional.ofNullable(keepContents).ifPresent(builder::keepContents);
        if (from != null) {
            set("from", () -> builder.from(from));
        }
        setText("from-name", fromName, name -> {
            if (from == null) {
                throw new IllegalArgumentException("Also set bookpost.outbox.from.");
            }
            builder.from(from, name);
        });
        if (secretKey != null) {
            set("secret-key", () -> builder.secretKey(secretKey));
        }
        setText("alert-webhook-url", alertWebhookUrl, text -> builder.alertWebhook(parseWebhook(text)));
        setText("url", url, builder::url);
        setText("fallback-url", fallbackUrl, builder::fallbackUrl);
        if (allowedRecipients != null) {
            set("allowed-recipients", () -> builder.allowedRecipients(allowedRecipients.toArray(String[]::new)));
        }
        if (!migratesAtStartup()) {
            builder.skipMigrations();
        }
    }

    /** Spring's own error would show the URL, with its token. */
    private static URI parseWebhook(String url) {
        try {
            return Objects.requireNonNull(new SimpleTypeConverter().convertIfNecessary(url, URI.class));
        } catch (TypeMismatchException e) {
            throw new IllegalArgumentException("Set it to an http or https URL, without quotes.");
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
