package dev.bookpost.outbox;

import static dev.bookpost.outbox.EmailLimits.require;

import dev.bookpost.application.outbox.runtime.OutboxOptions;
import dev.bookpost.domain.outbox.AlertChannel;
import dev.bookpost.domain.outbox.Backoff;
import dev.bookpost.domain.outbox.EmailAddress;
import dev.bookpost.domain.outbox.MailGateway;
import dev.bookpost.domain.outbox.providers.ProviderUrl;
import dev.bookpost.domain.outbox.rules.AllowedRecipients;
import dev.bookpost.domain.outbox.store.OutboxStore;
import dev.bookpost.http.outbox.webhook.AlertWebhook;
import dev.bookpost.persistence.outbox.sql.AesPayloadCipher;
import dev.bookpost.smtp.outbox.MessageComposer;
import dev.bookpost.smtp.outbox.client.SmtpOptions;
import dev.bookpost.smtp.outbox.client.TrustedCertificates;
import dev.bookpost.smtp.outbox.mime.DkimKey;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Configures an outbox. To send, it needs {@link #smtp}, {@link #url} or {@link #gateway}. Finish with {@link #open},
 * or with {@link #build} in a process that only enqueues.
 *
 * <p>An invalid value causes an {@link IllegalArgumentException}, at once or when the outbox is built. Unless a method
 * says otherwise, a count must be at least 1, and a duration from one millisecond to ten years. A builder is not
 * thread-safe, and later changes to it do not affect an outbox that was built.
 */
@NullMarked
public final class MailOutboxBuilder {

    private static final int MAX_CONNECTIONS = 100;

    private final DatabaseOptions database;
    private final OutboxOptions.Builder options = new OutboxOptions.Builder();
    private @Nullable String application;
    private @Nullable EmailAddress from;
    private @Nullable String fromName;

    private final Map<EmailAddress, String> spellings = new HashMap<>();
    private final ProviderOptions providers = new ProviderOptions();
    private @Nullable MailServer bounceMailbox;
    private String bounceFolder = "INBOX";
    private @Nullable KafkaTransport kafka;
    private @Nullable OutboxMetrics metrics;
    private @Nullable AlertChannel alerts;
    private @Nullable EmailAddress fallbackFrom;
    private @Nullable OutboxTracing tracing;
    private @Nullable AesPayloadCipher cipher;
    private final List<OutboxListener> listeners = new ArrayList<>();
    private @Nullable Consumer<String> onComplaint;

    MailOutboxBuilder(DataSource dataSource) {
        database = new DatabaseOptions(Objects.requireNonNull(dataSource, "dataSource"), null);
    }

    /** Lets our tests put a store in place of the one that a data source would choose. */
    MailOutboxBuilder(OutboxStore store) {
        database = new DatabaseOptions(null, Objects.requireNonNull(store, "store"));
    }

    /** Sends through this SMTP server. It cannot be combined with {@link #url}. */
    public MailOutboxBuilder smtp(MailServer server) {
        providers.smtp = server;
        return this;
    }

    /** Sends through the source's current server, instead of {@link #smtp} or {@link #url}. Capture still takes precedence. */
    public MailOutboxBuilder smtpSource(MailServerSource source) {
        providers.source = Objects.requireNonNull(source, "source");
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
        providers.url = ProviderUrl.parse(providerUrl);
        return this;
    }

    /**
     * Sets a provider to use while the primary one is unreachable, refuses the login, has no quota or refuses every
     * email. There is none by default.
     *
     * @param providerUrl any URL that {@link #url} takes except {@code capture://default}, or null for no fallback
     */
    public MailOutboxBuilder fallbackUrl(@Nullable String providerUrl) {
        providers.fallbackUrl = providerUrl == null ? null : ProviderUrl.parse(providerUrl);
        return this;
    }

    /**
     * Sends only to these recipients, and captures every other email. An entry is
     * a whole address, or a whole domain without its subdomains, such as {@code *@shop.example}. Case is ignored.
     *
     * @throws IllegalArgumentException if an entry is invalid, or there is none
     */
    public MailOutboxBuilder allowedRecipients(String... entries) {
        providers.allowed = AllowedRecipients.of(List.of(entries));
        return this;
    }

    /**
     * Sends through your own gateway instead of the mail server or the URL, unless that is {@code capture://default}.
     * {@link MessageComposer#read} gives it the content.
     */
    public MailOutboxBuilder gateway(MailGateway gateway) {
        providers.gateway = gateway;
        return this;
    }

    /** Sets the default sender, as a bare address. Without one, every email must name its own. */
    public MailOutboxBuilder from(String address) {
        from = keepingSpelling("from", address);
        fromName = null;
        return this;
    }

    /** Sets the default sender, with a display name of up to 200 characters. */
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
        fallbackFrom = keepingSpelling("from", address);
        return this;
    }

    private EmailAddress keepingSpelling(String field, String address) {
        Mailbox mailbox = Mailbox.of(field, address);
        spellings.put(mailbox.address(), mailbox.spelling());
        return mailbox.address();
    }

    /** Returns whether a mail server or its source, a provider URL or a gateway has been set. */
    public boolean hasServerOrGateway() {
        return providers.smtp != null || providers.source != null || providers.url != null || providers.gateway != null;
    }

    /** Sets where bounces go. The default is the default sender, or else the sender of each email. */
    public MailOutboxBuilder envelopeFrom(String address) {
        providers.envelopeFrom = EmailLimits.address("envelopeFrom", address);
        return this;
    }

    /** Sets the Reply-To of emails that have none. If there is a default sender, it applies only to emails from it. */
    public MailOutboxBuilder replyTo(String address) {
        providers.replyTo = keepingSpelling("replyTo", address);
        return this;
    }

    /**
     * Signs every email with DKIM, except over the APIs of Resend and Postmark. Call it once for each key.
     *
     * @param key a PEM file with an unencrypted RSA or Ed25519 private key in PKCS #8 or PKCS #1 format
     * @throws IllegalArgumentException if the key cannot be read, or the domain or selector is invalid
     */
    public MailOutboxBuilder dkim(String domain, String selector, Path key) {
        providers.dkimKeys.add(OptionChecks.read(() -> DkimKey.read(domain, selector, key)));
        return this;
    }

    /**
     * Trusts only the certificates in this PEM file for SMTP and IMAP, unless a {@link MailServer} has its own. The fallback
     * trusts them as well as the JVM's.
     *
     * @throws IllegalArgumentException if the file cannot be read
     */
    public MailOutboxBuilder trustedCertificates(Path file) {
        providers.trusted = OptionChecks.read(() -> TrustedCertificates.read(file));
        providers.authority = file;
        return this;
    }

    /**
     * Sets the schema for the outbox's tables on PostgreSQL, or their prefix on other databases. The default is
     * {@code bookpost}. It takes lower-case letters, digits and underscores, and cannot start with a digit. A schema
     * can have 63 characters, and a prefix 40.
     */
    public MailOutboxBuilder schema(String schema) {
        require(
                schema.matches("[a-z_][a-z0-9_]{0,62}"),
                "schema must be up to 63 lower-case letters, digits or underscores");
        database.schema = schema;
        return this;
    }

    /**
     * Leaves the schema as it is, for when you migrate it as another database user. The outbox can then be built while its
     * database is unavailable, and the first use detects the database instead.
     */
    public MailOutboxBuilder skipMigrations() {
        database.migrates = false;
        return this;
    }

    /**
     * Creates and upgrades the tables as another user of the same database, if the outbox's own may not. On PostgreSQL, the
     * outbox's role is then granted the use of them.
     */
    public MailOutboxBuilder migrationDataSource(DataSource privileged) {
        database.privileged = privileged;
        return this;
    }

    /**
     * Returns whether the schema has all migrations of this version, and this role can use it. It connects to the
     * database.
     *
     * @throws OutboxStoreException if the database is unavailable
     */
    public boolean isMigrated() {
        return OutboxStoreException.translating(database.schemaOnly()::isMigrated);
    }

    /**
     * Returns the SQL of the migrations that {@link #build} would apply, for a DBA to review and run. It only reads the migration
     * history. The result is empty if nothing is pending.
     *
     * @throws OutboxStoreException if the database is unavailable, or the history cannot be read
     */
    public String migrationSql() {
        return OutboxStoreException.translating(database.schemaOnly()::migrationSql);
    }

    /**
     * Is for a framework that builds the outbox now, and starts it later. Emails are then marked with this process's origin from the
     * beginning, and the name is part of that origin.
     *
     * @param name the application's name, or an empty string
     */
    public MailOutboxBuilder sendsFor(String name) {
        application = Objects.requireNonNull(name, "name");
        return this;
    }

    /** Sets how many emails this process sends to a provider at once, from 1 to 100. The default is 4. */
    public MailOutboxBuilder connections(int connections) {
        require(connections >= 1 && connections <= MAX_CONNECTIONS, "connections must be from 1 to 100");
        options.connections(connections);
        return this;
    }

    /**
     * Sets the most emails that this process sends per second, which can be a fraction. Divide your provider's limit
     * among the processes that send. By default there is no fixed limit, and the outbox slows down when the provider
     * asks it to.
     */
    public MailOutboxBuilder maxPerSecond(double limit) {
        options.maxPerSecond(limit);
        return this;
    }

    /** Makes the emails to one address dead, even urgent ones, beyond this many in 24 hours (up to 10,000). It is off by default. */
    public MailOutboxBuilder maxPerRecipient(int emails) {
        options.maxPerRecipient(emails);
        return this;
    }

    /** Exempts entries like those of {@link #allowedRecipients} from {@link #maxPerRecipient}, and from the alert about floods. */
    public MailOutboxBuilder unlimitedRecipients(String... entries) {
        options.unlimitedRecipients(List.of(entries));
        return this;
    }

    /**
     * Sets how many failed attempts make an email dead. The default is 3. Without {@link #countAllFailures}, outages
     * and rate limits do not count, and a permanent rejection, such as an unknown address, makes it dead at once.
     */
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

    /**
     * Retries refused emails for this long, such as three days, instead of three times. Only a missing mailbox and an
     * invalid message still fail at once. It cannot be combined with {@link #countAllFailures}.
     */
    public MailOutboxBuilder retryFor(Duration time) {
        options.retryFor(time);
        return this;
    }

    /**
     * Sets whether every failure counts as one attempt. Outages and rate limits can then make emails dead, and permanent
     * rejections are retried. The default is false.
     */
    public MailOutboxBuilder countAllFailures(boolean countAll) {
        options.countAllFailures(countAll);
        return this;
    }

    /**
     * Sets the {@linkplain OutgoingEmail#kind kinds} of email that become dead instead of being retried when they may
     * have been delivered. Use it where a duplicate is worse than a loss. There are none by default.
     */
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
        providers.finalReplyTimeout = timeout;
        return this;
    }

    /** Sets whether an email's SMTP commands are sent together, if the mail server offers it. The default is true. */
    public MailOutboxBuilder pipelining(boolean enabled) {
        providers.pipelines = enabled;
        return this;
    }

    /**
     * Sets whether the emails to a message's To, Cc and Bcc recipients share an SMTP transaction. The default is false. A
     * bounce of a combined message suppresses no address.
     */
    public MailOutboxBuilder combineRecipients(boolean enabled) {
        providers.combinesRecipients = enabled;
        return this;
    }

    /**
     * Sets how many messages are sent on an SMTP connection before a new one is opened. The default is 10 if the server's
     * greeting names Exim, which would delay further ones, and otherwise there is no limit.
     */
    public MailOutboxBuilder messagesPerConnection(int messages) {
        require(messages >= 1, "messagesPerConnection must be at least 1");
        providers.messagesPerConnection = messages;
        return this;
    }

    /** Sets how many emails are claimed at once. The default is 20. */
    public MailOutboxBuilder batch(int emails) {
        options.batch(emails);
        return this;
    }

    /**
     * Sets how long a claimed email is reserved for this process, and so how soon another takes over after a crash. The
     * default is one minute, and the minimum is 5 seconds.
     */
    public MailOutboxBuilder lease(Duration lease) {
        options.lease(lease);
        return this;
    }

    /** Sets how often to look for due emails. The default is one second. {@link MailOutbox#wakeUp} skips the wait. */
    public MailOutboxBuilder pollInterval(Duration pollInterval) {
        options.pollInterval(pollInterval);
        return this;
    }

    /**
     * Sets how long history, deduplication keys and dead emails are kept. The default is 30 days, but a dead email then stays until it
     * is discarded, unless it is sensitive, has expired or was rolled back.
     */
    public MailOutboxBuilder retention(Duration retention) {
        require(!retention.isZero(), "retention must be greater than zero"); // it would end deduplication
        options.retention(retention);
        return this;
    }

    /**
     * Sets whether the first 200 characters of each new subject are kept with the history. Everyone who may open the console
     * then sees them, including any codes in them. The default is false.
     */
    public MailOutboxBuilder keepSubjects(boolean keep) {
        options.keepSubjects(keep);
        return this;
    }

    /**
     * Sets how long a sent email can be read in the console and {@linkplain JdbcMailOutbox#resend resent}, up to the {@link #retention}.
     * By default, a process keeps no sent email, and leaves alone what others have kept. An email that is skipped for a suppression
     * is kept as long as its history, unless this is zero. A shorter period, or zero, also applies to what is
     * already kept, once this process starts sending. Mark emails with
     * codes or reset links as {@linkplain OutgoingEmail#sensitive sensitive}.
     */
    public MailOutboxBuilder keepContents(Duration period) {
        options.keepContents(period);
        return this;
    }

    /**
     * Reads bounces and complaints from this IMAP account, without changing any message. The server needs
     * {@link MailServer#login} or {@link MailServer#oauth}.
     */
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

    /**
     * Calls the listener with the address of a recipient who reported spam, possibly more than once. It is called like an
     * {@link OutboxListener}, but not for a
     * message with combined recipients. It replaces any earlier listener.
     */
    public MailOutboxBuilder onComplaint(Consumer<String> listener) {
        onComplaint = listener;
        return this;
    }

    /** Passes emails through Kafka. This needs {@code kafka-clients}. */
    public MailOutboxBuilder kafka(KafkaTransport kafka) {
        this.kafka = kafka;
        return this;
    }

    /**
     * Sets when to check whether the Kafka record of an unsent email was lost and must be published again. The default
     * is 10 minutes.
     */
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

    /** Posts the {@link #alerts} to a Slack-compatible HTTP or HTTPS webhook, instead of any other channel. */
    public MailOutboxBuilder alertWebhook(URI webhook) {
        return alerts(new AlertWebhook(OptionChecks.webhook(webhook), ""));
    }

    /** Adds a listener for every {@link OutboxEvent}. Listeners are called in the order in which they were added. */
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
        cipher = new AesPayloadCipher(OptionChecks.secretKey(key));
        return this;
    }

    /**
     * Creates or upgrades the tables and starts sending in the background. The mail server does not have to be
     * available. Close the result when your application stops. It throws whatever {@link #build} and
     * {@link JdbcMailOutbox#start} throw.
     */
    public JdbcMailOutbox open() {
        JdbcMailOutbox outbox = build();
        outbox.start();
        return outbox;
    }

    /**
     * Creates or upgrades the tables, and returns an outbox that does not send until {@link JdbcMailOutbox#start} is
     * called.
     *
     * @throws OutboxStoreException if a migration fails or, without {@link #skipMigrations}, the database is unavailable
     * @throws IllegalArgumentException if an option is invalid, or the lease is too short for the send deadline
     * @throws IllegalStateException if both {@link #smtp} and {@link #url} are set, or {@code capture://default} is the
     *     fallback or is given one
     * @throws UnsupportedDatabaseException if the database is available, but it or its version is not supported
     */
    public JdbcMailOutbox build() {
        try (Preloading preloading = new Preloading()) {
            database.preload(preloading);
            OutboxOptions checked = options.build();
            Sending sending = new Sending(
                    providers.choose(InstantSource.system()), from, fromName, fallbackFrom, Map.copyOf(spellings));
            sending.warnAboutUnencryptedLogins();
            LibraryWiring wiring = wiring(sending);
            OwnOrigin origin = new OwnOrigin(application, wiring.wayOut().orElse(null));
            OutboxDatabase.Opened opened = database.open(origin, preloading);
            JdbcMailOutbox outbox = new JdbcMailOutbox(checked, opened, wiring);
            MailLibraryCheck.run(sending.composesEmails());
            if (opened.isAvailable()) {
                outbox.runtime
                        .checkForRestore(); // before any enqueue, or new emails would pass for those of the backup
            }
            return outbox;
        }
    }

    private LibraryWiring wiring(Sending sending) {
        return new LibraryWiring(
                sending,
                kafka,
                bounceMailbox == null
                        ? null
                        : new LibraryWiring.BounceMailbox(
                                bounceMailbox.relay(), bounceFolder, providers.optionsFor(bounceMailbox)),
                metrics,
                alerts,
                tracing,
                new Listeners(List.copyOf(listeners), onComplaint),
                cipher,
                InstantSource.system());
    }
}
