package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import dev.bookpost.application.outbox.internal.OutboxOptions;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.LibraryStore;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.internal.AllowedRecipients;
import dev.bookpost.domain.outbox.internal.ProviderUrl;
import dev.bookpost.http.outbox.WebhookAlertChannel;
import dev.bookpost.persistence.outbox.AesPayloadCipher;
import dev.bookpost.smtp.outbox.DkimKey;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.smtp.outbox.SmtpFeatures;
import dev.bookpost.smtp.outbox.SmtpOptions;
import dev.bookpost.smtp.outbox.TrustedCertificates;
import dev.bookpost.wiring.outbox.internal.ProviderChoice;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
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
    private @Nullable DataSource migrationDataSource;
    private @Nullable EmailAddress from;
    private @Nullable String fromName;
    private @Nullable EmailAddress envelopeFrom;
    private @Nullable EmailAddress replyTo;
    private final List<DkimKey> dkimKeys = new ArrayList<>();
    private boolean pipelines = true;
    private boolean combinesRecipients;
    private Duration finalReplyTimeout = SmtpOptions.DEFAULT.finalReplyTimeout();
    private @Nullable Path authority;
    private @Nullable SSLContext trusted;
    private @Nullable AllowedRecipients allowed;
    private @Nullable MailServer smtp;
    private @Nullable ProviderUrl url;
    private @Nullable ProviderUrl fallbackUrl;
    private @Nullable MailGateway gateway;
    private @Nullable MailServer bounceMailbox;
    private String bounceFolder = "INBOX";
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
     * {@code capture://default} stores emails instead of sending them; see {@link JdbcMailOutbox#listCaptured}.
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

    /**
     * Sends only to these recipients, and captures every other email, including those that are already queued. An entry is
     * a whole address, or a whole domain without its subdomains, such as {@code *@shop.example}. Case is ignored.
     *
     * @throws IllegalArgumentException if an entry is invalid, or there is none
     */
    public MailOutboxBuilder allowedRecipients(String... entries) {
        allowed = AllowedRecipients.of(List.of(entries));
        return this;
    }

    /**
     * Sends through your own gateway instead of the mail server or the URL, unless that is {@code capture://default}.
     * {@link MessageComposer#read} gives it the content.
     */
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

    /** Sets the Reply-To of emails that have none. If there is a default sender, it applies only to emails from it. */
    public MailOutboxBuilder replyTo(String address) {
        replyTo = EmailLimits.address("replyTo", address);
        return this;
    }

    /**
     * Signs every email with DKIM, except over the APIs of Resend and Postmark. Call it once for each key.
     *
     * @param key a PEM file with an unencrypted RSA or Ed25519 private key in PKCS #8 format
     * @throws IllegalArgumentException if the key cannot be read, or the domain or selector is invalid
     */
    public MailOutboxBuilder dkim(String domain, String selector, Path key) {
        try {
            dkimKeys.add(DkimKey.read(domain, selector, key));
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return this;
    }

    /**
     * Trusts only the certificates in this PEM file for SMTP and IMAP, unless a {@link MailServer} has its own. The fallback
     * trusts them as well as the JVM's.
     *
     * @throws IllegalArgumentException if the file cannot be read
     */
    public MailOutboxBuilder trustedCertificates(Path file) {
        try {
            trusted = TrustedCertificates.read(file);
        } catch (IOException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        authority = file;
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

    /**
     * Creates and upgrades the tables as another user of the same database, if the outbox's own may not. On PostgreSQL, the
     * outbox's role is then granted the use of them.
     */
    public MailOutboxBuilder migrationDataSource(DataSource privileged) {
        migrationDataSource = privileged;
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

    /** Sets how the delay changes from one attempt to the next. The default is {@link Backoff#FIXED}. */
    public MailOutboxBuilder backoff(Backoff backoff) {
        options.backoff(Objects.requireNonNull(backoff, "backoff"));
        return this;
    }

    /** Sets whether outages and rate limits count as failed attempts, so that they can make emails dead. The default is false. */
    public MailOutboxBuilder countAllFailures(boolean countAll) {
        options.countAllFailures(countAll);
        return this;
    }

    /** Sets the kinds of email that become dead instead of being retried when they may have been delivered. */
    public MailOutboxBuilder holdUncertain(String... kinds) {
        options.holdUncertain(Set.copyOf(List.of(kinds)));
        return this;
    }

    /**
     * Sets how long sending one email may take, up to the end of the message. The default is a third of the lease. The lease
     * must be more than 10 seconds longer than a deadline that you set.
     */
    public MailOutboxBuilder sendDeadline(Duration deadline) {
        options.sendDeadline(deadline);
        return this;
    }

    /**
     * Sets how long to wait for the reply to a complete message. The default and maximum is 10 minutes. With zero, the send
     * deadline includes this wait, and a slow mail server can cause duplicates.
     */
    public MailOutboxBuilder finalReplyTimeout(Duration timeout) {
        require(
                !timeout.isNegative() && timeout.compareTo(SmtpOptions.DEFAULT.finalReplyTimeout()) <= 0,
                "finalReplyTimeout must be from zero to 10 minutes");
        finalReplyTimeout = timeout;
        return this;
    }

    /** Sets whether an email's SMTP commands are sent together, if the mail server offers it. The default is true. */
    public MailOutboxBuilder pipelining(boolean enabled) {
        pipelines = enabled;
        return this;
    }

    /**
     * Sets whether the copies of a message for its To, Cc and Bcc recipients share an SMTP transaction. The default is false. A
     * bounce of a combined message suppresses no address.
     */
    public MailOutboxBuilder combineRecipients(boolean enabled) {
        combinesRecipients = enabled;
        return this;
    }

    /** Sets how many emails are claimed at once. The default is 20. */
    public MailOutboxBuilder batch(int emails) {
        options.batch(emails);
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

    /** Reads bounces from the inbox of this IMAP account, without changing any message. */
    public MailOutboxBuilder bounceMailbox(MailServer imap) {
        require(imap.relay().user() != null, "The bounce mailbox needs login(...) or oauth(...)");
        MailServer.warnAboutUnencryptedLogin(imap.relay());
        bounceMailbox = imap;
        return this;
    }

    /** Sets the folder of the bounce mailbox to read. The default is {@code INBOX}. */
    public MailOutboxBuilder bounceFolder(String folder) {
        bounceFolder = EmailLimits.line("folder", folder, EmailLimits.MAX_KEY);
        return this;
    }

    /** Sets how often to read the bounce mailbox. The default is one minute. */
    public MailOutboxBuilder bouncePollInterval(Duration interval) {
        options.bouncePoll(interval);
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

    /** Sets when to check whether the Kafka record of an unsent email was lost and must be published again. */
    public MailOutboxBuilder kafkaRepublishAfter(Duration time) {
        options.checkPublicationAfter(time);
        return this;
    }

    /** Sets how many Kafka records are written at once. The default is the number of connections. */
    public MailOutboxBuilder kafkaInFlight(int records) {
        options.publishers(records);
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
        Sending sending = new Sending(providers(), from, fromName, fallbackFrom);
        sending.warnAboutUnencryptedLogins();
        return new PostgresMailOutbox(
                checked,
                store == null
                        ? new OutboxDatabase(Objects.requireNonNull(dataSource), schema)
                                .open(migrate, migrationDataSource)
                        : store,
                new LibraryWiring(
                        sending,
                        kafka,
                        bounceMailbox == null
                                ? null
                                : new LibraryWiring.BounceMailbox(
                                        bounceMailbox.relay(), bounceFolder, optionsFor(bounceMailbox)),
                        onComplaint,
                        metrics,
                        alerts,
                        tracing,
                        List.copyOf(listeners),
                        cipher));
    }

    private ProviderChoice providers() {
        if (smtp != null && url != null) {
            throw new IllegalStateException("Call either smtp(...) or url(...) on the builder, not both.");
        }
        return new ProviderChoice(
                gateway,
                url,
                smtp == null ? null : smtp.relay(),
                fallbackUrl,
                optionsFor(smtp),
                authority,
                allowed,
                new SmtpFeatures(pipelines, combinesRecipients));
    }

    private SmtpOptions optionsFor(@Nullable MailServer server) {
        SmtpOptions own = server == null ? SmtpOptions.DEFAULT : server.options();
        return new SmtpOptions(
                finalReplyTimeout,
                envelopeFrom,
                replyTo,
                own.tls() == null ? trusted : own.tls(),
                own.oauth(),
                List.copyOf(dkimKeys));
    }
}
