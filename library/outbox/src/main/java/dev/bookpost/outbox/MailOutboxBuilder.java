package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import dev.bookpost.application.outbox.internal.OutboxOptions;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.LibraryStore;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.internal.ProviderUrl;
import dev.bookpost.http.outbox.WebhookAlertChannel;
import dev.bookpost.persistence.outbox.AesPayloadCipher;
import dev.bookpost.smtp.outbox.MessageComposer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Configures an outbox. To send, it needs {@link #smtp}, {@link #url} or {@link #gateway}. Later changes do not affect an outbox that was built. */
@NullMarked
public final class MailOutboxBuilder {

    private static final int MAX_CONNECTIONS = 100;
    private static final int MIN_KEY_LENGTH = 32;

    private final @Nullable DataSource dataSource;
    private final @Nullable LibraryStore store;
    private final OutboxOptions.Builder options = new OutboxOptions.Builder();
    private String schema = "bookpost";
    private boolean migrate = true;
    private @Nullable EmailAddress from;
    private @Nullable String fromName;
    private @Nullable EmailAddress envelopeFrom;
    private @Nullable MailServer smtp;
    private @Nullable ProviderUrl url;
    private @Nullable ProviderUrl fallbackUrl;
    private @Nullable MailGateway gateway;
    private @Nullable MailServer bounceMailbox;
    private @Nullable KafkaTransport kafka;
    private @Nullable OutboxMetrics metrics;
    private @Nullable AlertChannel alerts;
    private @Nullable EmailAddress fallbackFrom;
    private @Nullable OutboxTracing tracing;
    private @Nullable AesPayloadCipher cipher;
    private final List<OutboxListener> listeners = new ArrayList<>();
    private Consumer<String> onComplaint = address -> {};

    MailOutboxBuilder(DataSource dataSource) {
        this.dataSource = Objects.requireNonNull(dataSource, "dataSource");
        this.store = null;
    }

    MailOutboxBuilder(LibraryStore store) {
        this.dataSource = null;
        this.store = Objects.requireNonNull(store, "store");
    }

    /** Sets the mail server. */
    public MailOutboxBuilder smtp(MailServer server) {
        smtp = server;
        return this;
    }

    /**
     * Selects the provider by its URL, instead of {@link #smtp}: {@code ses://}, {@code resend://}, {@code postmark://},
     * {@code smtp://} or {@code smtps://}. Amazon SES needs the dependency {@code software.amazon.awssdk:sesv2}.
     *
     * @throws IllegalArgumentException if the URL is invalid; the message does not quote it
     */
    public MailOutboxBuilder url(String providerUrl) {
        url = ProviderUrl.parse(providerUrl);
        return this;
    }

    /** Sets a provider to use while the primary one is unreachable, refuses the login or has no quota. Null removes it. */
    public MailOutboxBuilder fallbackUrl(@Nullable String providerUrl) {
        fallbackUrl = providerUrl == null ? null : ProviderUrl.parse(providerUrl);
        return this;
    }

    /** Sends through your own gateway instead of the mail server or the URL. {@link MessageComposer#read} gives it the content. */
    public MailOutboxBuilder gateway(MailGateway gateway) {
        this.gateway = gateway;
        return this;
    }

    /** Sets the default sender. Without one, every email must name its own. */
    public MailOutboxBuilder from(String address) {
        from = EmailLimits.address("from", address);
        fromName = null;
        return this;
    }

    /** Sets the default sender, with a display name. */
    public MailOutboxBuilder from(String address, String name) {
        from(address);
        fromName = EmailLimits.line("name", name, EmailLimits.MAX_KEY);
        return this;
    }

    /**
     * Sets the sender of emails that name none, if there is no default sender. Unlike that, it is never the envelope
     * sender of other emails.
     */
    public MailOutboxBuilder fallbackFrom(String address) {
        fallbackFrom = EmailLimits.address("from", address);
        return this;
    }

    /** Whether a mail server, a provider URL or a gateway has been set. */
    public boolean hasServerOrGateway() {
        return smtp != null || url != null || gateway != null;
    }

    /** Sets where bounces go. The default is the default sender, or else the sender of each email. */
    public MailOutboxBuilder envelopeFrom(String address) {
        envelopeFrom = EmailLimits.address("envelopeFrom", address);
        return this;
    }

    /** Sets the schema for the outbox's tables, or their prefix if this is not PostgreSQL. The default is {@code bookpost}. */
    public MailOutboxBuilder schema(String schema) {
        require(
                schema.matches("[a-z_][a-z0-9_]{0,62}"),
                "schema must be up to 63 lower-case letters, digits or underscores");
        this.schema = schema;
        return this;
    }

    /**
     * Leaves the schema as it is, for when you migrate it as another database user. The outbox can then be built while its
     * database is unavailable, and the first use detects the database instead.
     */
    public MailOutboxBuilder skipMigrations() {
        migrate = false;
        return this;
    }

    /** Returns whether the schema has all migrations of this version, and this role can use it. Another store always has. */
    public boolean isMigrated() {
        return dataSource == null || new OutboxDatabase(dataSource, schema).isMigrated();
    }

    /** Sets how many emails are sent at once. The default is 4. */
    public MailOutboxBuilder connections(int connections) {
        require(connections >= 1 && connections <= MAX_CONNECTIONS, "connections must be from 1 to 100");
        options.connections(connections);
        return this;
    }

    /** Sets a known rate limit for this process. Without one, the outbox adapts to the server's replies. */
    public MailOutboxBuilder maxPerSecond(double limit) {
        options.maxPerSecond(limit);
        return this;
    }

    /** Sets how many failed attempts make an email dead. The default is 3. */
    public MailOutboxBuilder maxAttempts(int maxAttempts) {
        options.maxAttempts(maxAttempts);
        return this;
    }

    /** Sets the delay after a failed attempt. The default is one minute. */
    public MailOutboxBuilder retryDelay(Duration retryDelay) {
        options.retryDelay(retryDelay);
        return this;
    }

    /** Sets how soon another process takes over after a crash. The default is one minute, and the minimum 5 s. */
    public MailOutboxBuilder lease(Duration lease) {
        options.lease(lease);
        return this;
    }

    /** Sets how often to look for due emails. The default is one second. */
    public MailOutboxBuilder pollInterval(Duration pollInterval) {
        options.pollInterval(pollInterval);
        return this;
    }

    /** Sets how long history, deduplication keys and dead emails are kept. The default is 30 days. */
    public MailOutboxBuilder retention(Duration retention) {
        require(!retention.isZero(), "retention must be greater than zero"); // it would end deduplication
        options.retention(retention);
        return this;
    }

    /** Reads bounces from the inbox of this IMAP account every minute, without changing any message. */
    public MailOutboxBuilder bounceMailbox(MailServer imap) {
        require(imap.relay().user() != null, "The bounce mailbox needs login(...) or oauth(...)");
        bounceMailbox = imap;
        return this;
    }

    /** Calls the listener with the address of a recipient who reported spam, possibly more than once. */
    public MailOutboxBuilder onComplaint(Consumer<String> listener) {
        onComplaint = listener;
        return this;
    }

    /** Passes emails through Kafka. This needs {@code kafka-clients}. */
    public MailOutboxBuilder kafka(KafkaTransport kafka) {
        this.kafka = kafka;
        return this;
    }

    /** Publishes metrics. This needs {@code micrometer-core}. */
    public MailOutboxBuilder metrics(OutboxMetrics metrics) {
        this.metrics = metrics;
        return this;
    }

    /** Reports to this channel when sending stops or emails die, and again when that is over. */
    public MailOutboxBuilder alerts(AlertChannel channel) {
        alerts = channel;
        return this;
    }

    /** Posts the alerts to a Slack-compatible webhook. */
    public MailOutboxBuilder alertWebhook(URI webhook) {
        require(
                webhook.getHost() != null && List.of("http", "https").contains(String.valueOf(webhook.getScheme())),
                "The alert webhook must be an http or https URL");
        return alerts(new WebhookAlertChannel(webhook, ""));
    }

    /** Adds a listener for emails that were sent, given up or bounced. */
    public MailOutboxBuilder listener(OutboxListener listener) {
        listeners.add(Objects.requireNonNull(listener, "listener"));
        return this;
    }

    /** Traces each enqueue and send. This needs {@code micrometer-observation}. */
    public MailOutboxBuilder tracing(OutboxTracing tracing) {
        this.tracing = tracing;
        return this;
    }

    /**
     * Encrypts the contents of new emails while they are stored. Every process that sends needs the same key, and leaves
     * emails queued if it does not have theirs.
     *
     * @param key random text of at least 32 characters
     */
    public MailOutboxBuilder secretKey(String key) {
        require(
                key.length() >= MIN_KEY_LENGTH,
                "The secret key must have at least 32 characters. Generate one with: openssl rand -hex 32");
        cipher = new AesPayloadCipher(key);
        return this;
    }

    /**
     * Creates or upgrades the tables and starts sending. The mail server does not have to be available.
     *
     * @throws UnsupportedDatabaseException if the database is available, but it or its version is not supported
     */
    public JdbcMailOutbox open() {
        return start();
    }

    /** The same as {@link #open}, under the earlier name of its result. */
    public PostgresMailOutbox start() {
        PostgresMailOutbox outbox = build();
        outbox.start();
        return outbox;
    }

    /** Creates or upgrades the schema, but does not send until {@link JdbcMailOutbox#start} is called. */
    public PostgresMailOutbox build() {
        OutboxOptions checked = options.build();
        Sending sending = new Sending(
                gateway, smtp, url, fallbackUrl, new Sending.Senders(from, fromName, fallbackFrom, envelopeFrom));
        sending.warnAboutUnencryptedLogins();
        return new PostgresMailOutbox(
                checked,
                store == null ? new OutboxDatabase(Objects.requireNonNull(dataSource), schema).open(migrate) : store,
                new LibraryWiring(
                        sending,
                        kafka,
                        bounceMailbox,
                        onComplaint,
                        metrics,
                        alerts,
                        tracing,
                        List.copyOf(listeners),
                        cipher));
    }
}
